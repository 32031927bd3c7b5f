import type { ReactNode } from "react"
import type { Account } from "../api/Api.ts"
import { wantsStillPictures } from "../Appearance.ts"

/** The picture of a person. It is decoration, since the name always stands beside it. */
export const Avatar = (
  { account, size = 44 }: {
    readonly account: Pick<Account, "avatar"> & Partial<Pick<Account, "avatarStatic">>
    readonly size?: number
  }
): ReactNode => (
  <img
    className="avatar"
    src={wantsStillPictures() ? account.avatarStatic ?? account.avatar : account.avatar}
    width={size}
    height={size}
    alt=""
    loading="lazy"
    decoding="async"
  />
)
