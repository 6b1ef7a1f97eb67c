package io.helenus.test.simulation.machine;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a static method that is called in place of another. It takes the receiver, if there is one, and the arguments.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {
    /// The class and the method, such as `java/lang/System.nanoTime`.
    String value();
}
