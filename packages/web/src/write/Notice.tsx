import type { ReactNode } from "react"
import { useLogInPath } from "../logIn/Return.ts"
import { useWords } from "../words/Words.ts"

/** Says why a draft was not sent. A log-in that it asks for leads back to the draft. */
export const Notice = ({ children }: { readonly children: ReactNode }): ReactNode => {
  const words = useWords()
  const logIn = useLogInPath()
  return (
    <p className="notice" role="alert">
      {children}
      {children === words.write.loggedOut && (
        <>
          {" "}
          <a href={logIn}>{words.logIn}</a>
        </>
      )}
    </p>
  )
}
