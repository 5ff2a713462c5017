package grapevine.benchmark.tier;

import grapevine.common.HostPort;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Stores each order under a key, and acknowledges it when the server has synced it, and if there
 * are replicas, when one has it too.
 */
final class RedisOrders implements OrderStore {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final JedisPool pool;
  private final boolean hasReplicas;

  RedisOrders(HostPort address, int connections, boolean hasReplicas) {
    this.hasReplicas = hasReplicas;
    JedisPoolConfig config = new JedisPoolConfig();
    config.setMaxTotal(connections);
    config.setMaxIdle(connections);
    config.setJmxEnabled(false);
    pool = new JedisPool(config, address.host(), address.port(), TIMEOUT_MILLIS);
  }

  @Override
  public String place(int customer, byte[] order) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    String id = new UUID(random.nextLong(), random.nextLong()).toString();
    try (Jedis redis = pool.getResource();
        Pipeline pipeline = redis.pipelined()) {
      Response<String> stored = pipeline.set(key(id), order);
      // 0 means no timeout here. The socket's timeout ends the call, and the outcome is unknown.
      Response<Long> copies = hasReplicas ? pipeline.waitReplicas(1, 0) : null;
      pipeline.sync();
      stored.get();
      if (hasReplicas && copies.get() < 1) {
        throw new StoreException("only the primary has the order");
      }
      return id;
    } catch (JedisException e) {
      throw new StoreException("Redis does not answer", e);
    }
  }

  @Override
  public Optional<byte[]> read(String id) {
    try (Jedis redis = pool.getResource()) {
      return Optional.ofNullable(redis.get(key(id)));
    } catch (JedisException e) {
      throw new StoreException("Redis does not answer", e);
    }
  }

  @Override
  public void close() {
    pool.close();
  }

  private static byte[] key(String id) {
    return ("order:" + id).getBytes(StandardCharsets.UTF_8);
  }
}
