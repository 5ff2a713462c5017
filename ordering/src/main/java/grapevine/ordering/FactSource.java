package grapevine.ordering;

import java.util.Optional;

/**
 * Looks up facts by key, either during a forced decision or in a committed state.
 *
 * @param <E> what a lookup can throw
 */
public interface FactSource<E extends Exception> {
  <T> Optional<T> find(String key, Class<T> type) throws E;
}
