/** `DownloadContents` for programs that were written against a release. */
import * as Live from "../../src/features/transfer/DownloadContents.ts"
import { supply } from "./Defaults.ts"

export * from "../../src/features/transfer/DownloadContents.ts"

/** @public */
export const contentsOf = supply(Live.contentsOf, { records: () => Promise.resolve([]), showsPresence: undefined })
