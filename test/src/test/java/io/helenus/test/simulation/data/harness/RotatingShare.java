package io.helenus.test.simulation.data.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// With `-Dhelenus.share=2/4`, runs only the second quarter of a parameterized test's cases. `.ci/run` chooses the
/// quarter by the commit's hash. For injected bugs, which check the simulation and not the product.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RotatingShare.Condition.class)
public @interface RotatingShare {
    /// Skips the cases of the other shares.
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            String share = System.getProperty("helenus.share", "1/1");
            String[] fraction = share.split("/");
            boolean isCase =
                    context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent();
            int shareOfCase =
                    Math.floorMod(context.getUniqueId().hashCode(), Integer.parseInt(fraction[1]))
                            + 1;
            return !isCase || shareOfCase == Integer.parseInt(fraction[0])
                    ? ConditionEvaluationResult.enabled(null)
                    : ConditionEvaluationResult.disabled("not in share " + share);
        }
    }
}
