package io.helenus.test.node;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Marks a test with the parameters `(Layout, QueryCluster)`. It runs in CI, once for each [Layout].
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("ci")
@ParameterizedTest
@MethodSource("io.helenus.test.node.Layout#onCluster")
@ExtendWith(QueryCluster.Extension.class)
public @interface InEveryLayout {}
