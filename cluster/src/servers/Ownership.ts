/** Deals with the users and permissions that container platforms give to a process and its volume. */
import { chmod, stat, writeFile } from "node:fs/promises"
import { userInfo } from "node:os"
import { join, resolve } from "node:path"
import { quote } from "../programs/CommandLine.ts"

/** Says how a folder becomes this user's. It never names a parent, which may have other programs' data. */
export const chownAdvice = (folder: string, user: string = `${process.getuid?.()}:${process.getgid?.()}`): string => {
  const path = quote(resolve(folder))
  return `run Rookery as the folder's owner, or run "mkdir -p ${path} && chown -R ${user} ${path}" as root ` +
    "(for a container, with the volume's path on the host)"
}

export const isDenied = (cause: unknown): boolean =>
  cause instanceof Error && "code" in cause && cause.code === "EACCES"

/**
 * PostgreSQL refuses data of another user, and data that a group may write to. Kubernetes' `fsGroup` adds that
 * permission at each mount. `uid` is the server's user if this process is root.
 */
export const makePrivate = async (folder: string, uid: number | undefined): Promise<void> => {
  const user = uid ?? process.getuid?.()
  if (user === undefined) return
  const data = join(folder, "data")
  const found = await stat(data)
  if (found.uid !== user) {
    const advice = chownAdvice(folder, uid === undefined ? undefined : `${uid}:${uid}`)
    throw new Error(`${data} belongs to the user ${found.uid}: ${advice}`)
  }
  if ((found.mode & 0o027) === 0) return
  await chmod(data, 0o700)
  const password = join(folder, "password")
  if ((await stat(password)).uid === process.getuid?.()) await chmod(password, 0o600)
}

export const hasUserName = (): boolean => {
  try {
    userInfo()
    return true
  } catch {
    return false // The user is not in /etc/passwd.
  }
}

/** `initdb` needs a name for its user. Returns the environment in which nss_wrapper reads one from `folder`. */
export const lendUserName = async (folder: string): Promise<Readonly<Record<string, string>>> => {
  const passwd = join(folder, "passwd")
  const group = join(folder, "group")
  await writeFile(passwd, `rookery:x:${process.getuid?.()}:${process.getgid?.()}::/:/bin/false\n`)
  await writeFile(group, `rookery:x:${process.getgid?.()}:\n`)
  return { LD_PRELOAD: "libnss_wrapper.so", NSS_WRAPPER_PASSWD: passwd, NSS_WRAPPER_GROUP: group }
}
