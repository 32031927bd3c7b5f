import type { FrontLimits } from "@rookery/front/Settings"

/** Limits of forwarded requests and streams, for each front. */
export interface ForwardingLimits
  extends Pick<FrontLimits, "pingMillis" | "socketBufferMax" | "socketsMax" | "uploadMillisMax">
{
  /**
   * Time to connect to a front of another datacenter, and time from there to the headers of its answer; in
   * milliseconds.
   */
  readonly connectMillis: number
  readonly headMillis: number
  /** Active requests to one other datacenter, without streams. */
  readonly requestsMax: number
}

export const defaults = { connectMillis: 2_000, headMillis: 12_000, requestsMax: 1_024 }
