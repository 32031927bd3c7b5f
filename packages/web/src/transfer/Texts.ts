/** The texts about imports, which a first visit does not load. */
import { useTexts } from "../words/Areas.ts"
import type { AreaTexts } from "../words/en.ts"
import { transfer } from "../words/en/transfer.ts"

export const useTransferTexts = (): AreaTexts["transfer"] => useTexts("transfer", transfer)
