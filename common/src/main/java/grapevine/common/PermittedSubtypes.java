package grapevine.common;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Takes the place of {@code sealed} for an interface whose records are in several packages. They
 * are its nested classes, the named ones, and whatever those declare in the same way.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface PermittedSubtypes {
  Class<?>[] value();
}
