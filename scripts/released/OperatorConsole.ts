/** `operatorConsole` for programs that were written against a release. */

/** @public */
export * from "@rookery/cluster/internal/local/OperatorConsole"
