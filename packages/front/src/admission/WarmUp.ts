/**
 * A front that has just started is several times slower than usual: its code is not optimized, its caches are empty,
 * and it has few connections to Postgres. The resulting waits are no overload, so the front refuses nobody for them.
 */
import * as ClientRequests from "@rookery/store/admission/ClientRequests"

/** The warm-up of a front with few requests ends after this time. */
const millisMax = 120_000

/** Returns whether the front is still warming up. A real surge uses up `requestsMax` within seconds. */
export const make = (requestsMax = 0, now = () => performance.now()): () => boolean => {
  const endsAtMillis = now() + millisMax
  const endsAtRequests = ClientRequests.total() + requestsMax
  return () => ClientRequests.total() < endsAtRequests && now() < endsAtMillis
}
