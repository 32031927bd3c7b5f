/** An invitation as a QR code, for a poster or a phone that is held up. Only this dialog loads the library. */
import type { ReactNode } from "react"
import { renderSVG } from "uqr"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"

export default function InvitationCode({ url }: { readonly url: string }): ReactNode {
  const { invitation: texts } = useTexts("admin", admin)
  // Scanners need black on white in both themes, and a margin of four modules.
  const picture = `data:image/svg+xml,${encodeURIComponent(renderSVG(url, { ecc: "M", border: 4 }))}`
  return (
    <div className="dialog-body invitation-code">
      <img src={picture} alt={texts.qrCode} width={280} height={280} />
      <p>{texts.scan}</p>
      <p className="entry-link" dir="ltr">{url}</p>
      <a className="button" href={picture} download="invitation.svg">{texts.download}</a>
    </div>
  )
}
