/** A mail server that keeps all mails in memory. It refuses `no-mailbox@` for good, and defers `full-mailbox@`. */
import { Effect } from "effect"
import { type AddressInfo, createServer, type Socket } from "node:net"

export interface ReceivedMail {
  readonly to: string
  readonly subject: string
  readonly text: string
  /** The whole mail as it was sent, with one character for each byte. */
  readonly source: string
}

const decodeQuotedPrintable = (text: string): string =>
  Buffer.from(
    text.replaceAll("=\r\n", "").replaceAll(
      /=([0-9A-F]{2})/g,
      (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16))
    ),
    "latin1"
  ).toString("utf8")

const mailOf = (to: string, source: string): ReceivedMail => {
  const end = source.indexOf("\r\n\r\n")
  const head = source.slice(0, end)
  const body = source.slice(end + 4)
  const text = /quoted-printable/i.test(head) ? decodeQuotedPrintable(body) : body
  return { to, source, subject: /^Subject: (.*)$/m.exec(head)?.[1]?.trim() ?? "", text: text.replaceAll("\r\n", "\n") }
}

/** Answers one client. It speaks just enough SMTP. */
const serve = (socket: Socket, receive: (mail: ReceivedMail) => void): void => {
  let waiting = ""
  let to = ""
  let isData = false
  const answer = (line: string): void => {
    if (/^RCPT TO:<no-mailbox@/i.test(line)) return void socket.write("550 no such mailbox\r\n")
    if (/^RCPT TO:<full-mailbox@/i.test(line)) return void socket.write("452 try again later\r\n")
    if (/^RCPT TO:/i.test(line)) to = /<([^>]*)>/.exec(line)![1]!
    isData = /^DATA/i.test(line)
    socket.write(isData ? "354 go on\r\n" : /^QUIT/i.test(line) ? "221 bye\r\n" : "250 ok\r\n")
  }
  socket.setEncoding("latin1").write("220 sink\r\n")
  socket.on("error", () => {})
  socket.on("data", (chunk) => {
    waiting += String(chunk)
    while (true) {
      const mark = isData ? "\r\n.\r\n" : "\r\n"
      const at = waiting.indexOf(mark)
      if (at === -1) return
      const part = waiting.slice(0, at)
      waiting = waiting.slice(at + mark.length)
      if (!isData) {
        answer(part)
        continue
      }
      isData = false
      // SMTP doubles a dot at the start of a line.
      receive(mailOf(to, part.replaceAll("\r\n..", "\r\n.")))
      socket.write("250 taken\r\n")
    }
  })
}

/** Runs until the scope closes. */
export const smtpSink = Effect.acquireRelease(
  Effect.callback<{ readonly url: string; readonly mails: Array<ReceivedMail>; readonly close: () => void }>(
    (resume) => {
      const mails: Array<ReceivedMail> = []
      const server = createServer((socket) => serve(socket, (mail) => mails.push(mail)))
      server.listen(
        0,
        "127.0.0.1",
        () =>
          resume(
            Effect.succeed({
              url: `smtp://127.0.0.1:${(server.address() as AddressInfo).port}`,
              mails,
              close: () => server.close()
            })
          )
      )
    }
  ),
  ({ close }) => Effect.sync(close)
)

/** Returns the path of the link in a mail. */
export const pathIn = ({ text }: ReceivedMail): string => /https:\/\/rookery\.example(\S+)/.exec(text)![1]!
