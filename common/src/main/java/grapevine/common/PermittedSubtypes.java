package grapevine.common;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Takes the place of {@code sealed} for an interface whose records are in several packages. The permitted subtypes are the interface's nested classes, the classes that this annotation lists, and, recursively, their own permitted subtypes.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface PermittedSubtypes {
  Class<?>[] value();
}
