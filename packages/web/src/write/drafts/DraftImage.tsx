/** The preview of an upload in a saved draft. The draft may be older than the upload's link, which expires. */
import { type ReactNode, useState } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { pictureOf } from "./Draft.ts"

export const DraftImage = ({ id, url }: { readonly id: string; readonly url: string }): ReactNode => {
  const api = useApi()
  const [renewed, setRenewed] = useState<string>()
  // The composer says if the upload is gone.
  const renew = (): void =>
    void api.v1.media.$select(id).fetch().then((one) => setRenewed(pictureOf(one).url), () => {})
  return <img src={renewed ?? url} alt="" onError={renewed === undefined ? renew : undefined} />
}
