/**
 * Sets the size of Node's thread pool, which password hashes, pictures, files and host name look-ups share. Two
 * pictures and two hashes would occupy all four default threads. Import this module first: Node creates the pool once,
 * at its first use.
 */
process.env["UV_THREADPOOL_SIZE"] ??= "12"
