/** The account itself: password, address, log-ins, data and deletion. */
import type { ReactNode } from "react"
import { Email } from "../../signUp/Email.tsx"
import "../../styles/account.css"
import { Data } from "../account/Data.tsx"
import { DeleteAccount } from "../account/DeleteAccount.tsx"
import { Logins } from "../account/Logins.tsx"
import { Password } from "../account/Password.tsx"

export default function AccountSection(): ReactNode {
  return (
    <>
      <Password />
      <Email />
      <Logins />
      <Data />
      <DeleteAccount />
    </>
  )
}
