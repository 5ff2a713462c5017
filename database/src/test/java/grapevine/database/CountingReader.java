package grapevine.database;

import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.Query;
import grapevine.ordering.answer.QueryCaches;
import grapevine.ordering.answer.QueryEngine;
import grapevine.ordering.places.OpenDataMode;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.OrderSearchIndex;
import grapevine.ordering.state.TableRowReader;
import grapevine.protocol.Payload;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Answers queries with caches of its own, and counts what they read from the tables. */
@NullMarked
final class CountingReader implements AutoCloseable {
  private final ReplicaDatabase database;
  private final SqliteConnection connection;
  private final TableRowReader tables;
  private final QueryEngine engine =
      new QueryEngine(
          Samples.ME, BuiltInCatalogueSearch.builtIn(), new QueryCaches(), OpenDataMode.OFFLINE);
  private int rows;
  private int indexReads;

  CountingReader(ReplicaDatabase database, Path directory) {
    this.database = database;
    this.connection = SqliteConnection.openReader(directory.resolve(DatabaseFile.NAME));
    this.tables =
        counting(
            TableRowReader.class, new OperationTable(connection, new MemberDictionary(connection)));
  }

  Answer answer(Query<?> query) {
    rows = 0;
    indexReads = 0;
    try {
      CommittedState state = new CommittedState(tables, database.view());
      Payload answer = engine.answer(Payload.of(Json.bytes(query)), state).answer();
      return Json.read(answer.bytes(), Answer.class);
    } catch (CommittedState.Outdated e) {
      throw new AssertionError(e);
    } finally {
      connection.rollback();
    }
  }

  /** The rows of operations that the last query has read. */
  int rows() {
    return rows;
  }

  /** How often the last query has read from the index for searches. */
  int indexReads() {
    return indexReads;
  }

  private <T> T counting(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                return counted(type, method.invoke(target, arguments));
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            }));
  }

  private Object counted(Class<?> source, Object result) {
    if (result instanceof OrderSearchIndex index) {
      return counting(OrderSearchIndex.class, index);
    }
    if (source == OrderSearchIndex.class) {
      indexReads++;
    } else if (result instanceof List<?> list) {
      rows += list.size();
    } else if (result instanceof Optional<?> row && row.isPresent()) {
      rows++;
    }
    return result;
  }

  @Override
  public void close() {
    connection.close();
  }
}
