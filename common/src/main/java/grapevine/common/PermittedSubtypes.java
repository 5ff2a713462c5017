package grapevine.common;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;

/**
 * Takes the place of {@code sealed} for an interface whose records are in several packages. The
 * permitted subtypes are the interface's nested classes, the classes that the named service lists,
 * and, recursively, their own permitted subtypes.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface PermittedSubtypes {
  /** A service, so that the interface need not import the packages that implement it. */
  Class<? extends Declarations> value();

  /** Lists the classes that are, or contain, the records of an interface. */
  interface Declarations {
    List<Class<?>> classes();
  }
}
