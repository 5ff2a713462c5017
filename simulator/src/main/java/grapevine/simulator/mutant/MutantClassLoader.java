package grapevine.simulator.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads every class of {@code grapevine} again, with the mutated ones from the compiler's output.
 * All other classes come from the parent class loader, so callers can exchange only objects of JDK
 * types with the reloaded classes.
 */
final class MutantClassLoader extends ClassLoader {
  private static final String OURS = "grapevine.";

  /** By name. Each mutant loads hundreds of classes, and finding their files is slow. */
  private static final Map<String, byte[]> ORIGINALS = new ConcurrentHashMap<>();

  private final Map<String, byte[]> mutated;
  private final TreeSet<String> mutatedFiles = new TreeSet<>();

  MutantClassLoader(Map<String, byte[]> mutated, ClassLoader parent) {
    super(parent);
    this.mutated = new TreeMap<>(mutated);
    mutated.keySet().forEach(name -> mutatedFiles.add(outermost(name)));
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(OURS)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    // If the mutant has removed a nested class, do not load the original one.
    byte[] bytes =
        mutatedFiles.contains(outermost(name))
            ? mutated.get(name)
            : ORIGINALS.computeIfAbsent(name, this::originalBytes);
    if (bytes == null) {
      throw new ClassNotFoundException(name);
    }
    return defineClass(name, bytes, 0, bytes.length);
  }

  private static String outermost(String name) {
    int nested = name.indexOf('$');
    return nested < 0 ? name : name.substring(0, nested);
  }

  private byte[] originalBytes(String name) {
    try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      return in == null ? null : in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the class " + name, e);
    }
  }
}
