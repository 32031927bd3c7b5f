/** Texts of the page with the server status, for operators. */
export const operations = {
  title: "Server status",
  hint:
    "Figures for the process that responded, updated every two seconds. Prometheus has the full metrics for every process.",
  since: (when: string) => `Running since ${when}`,
  away: (names: string) => `No response from ${names}`,
  requests: "Requests per second",
  failed: "Errors per second",
  refused: "Rate-limited per second",
  answers: "Response time (p99)",
  streams: "Open streams",
  events: "Live events per second",
  busy: "Event loop load",
  memory: "Memory",
  heap: "JavaScript heap",
  published: "Posts per second",
  deliveries: "Deliveries per second",
  fanout: "Delivery time (p99)",
  waiting: "Queued tasks",
  oldest: "Oldest queued task"
}
