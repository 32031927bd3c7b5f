/** The ways to pass an invitation's link on. */
import { lazy, type ReactNode } from "react"
import { openDialog } from "../parts/Dialogs.tsx"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useWords } from "../words/Words.ts"
import { useSignUpTexts } from "./Texts.ts"

const InvitationCode = lazy(() => import("./InvitationCode.tsx"))

/** `title` stands above the QR code. */
export const LinkButtons = ({ title, url }: { readonly title: string; readonly url: string }): ReactNode => {
  const words = useWords()
  const { invitations: texts } = useSignUpTexts()
  const { qrCode } = useTexts("admin", admin).invitation
  // Browsers have no clipboard for pages without TLS.
  const copy = async (): Promise<void> => navigator.clipboard.writeText(url)
  return (
    <>
      <button
        type="button"
        className="button"
        onClick={() => void copy().then(() => say(words.write.copied), () => say(words.notDone))}
      >
        {texts.copy}
      </button>
      <button type="button" className="button" onClick={() => openDialog(title, () => <InvitationCode url={url} />)}>
        {qrCode}
      </button>
    </>
  )
}
