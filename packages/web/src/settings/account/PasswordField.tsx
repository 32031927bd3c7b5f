/** A field for a password, with the problem that the server found. */
import { type ReactNode, useId } from "react"
import { useMethods } from "../../logIn/useMethods.ts"
import { WithoutPassword } from "../../logIn/WithoutPassword.tsx"

interface PasswordFieldProps {
  readonly name: string
  readonly label: string
  readonly isNew?: boolean
  readonly hint?: string
  readonly problem?: string | undefined
}

export const PasswordField = ({ hint, isNew = false, label, name, problem }: PasswordFieldProps): ReactNode => {
  const id = useId()
  const { data } = useMethods()
  if (!isNew && data !== undefined && (!data.has_password || data.password_use === "nothing")) {
    return <WithoutPassword state={data} isRefused={problem !== undefined} />
  }
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        name={name}
        className="input"
        type="password"
        autoComplete={isNew ? "new-password" : "current-password"}
        required
        aria-invalid={problem !== undefined}
        aria-describedby={`${id}-about`}
      />
      <span
        id={`${id}-about`}
        role={problem === undefined ? undefined : "alert"}
        className={problem === undefined ? "field-hint" : "field-error"}
      >
        {problem ?? hint}
      </span>
    </div>
  )
}
