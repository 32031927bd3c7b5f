/** The texts of mails, in the languages that we can write. */
import type { MailKind } from "@rookery/store/mail/MailStore"
import { preferredLanguage } from "../../http/input/AcceptLanguage.ts"

export interface MailFacts {
  /** Title of the server. */
  readonly server: string
  readonly username: string
  /** For `recovery`, the link to choose a new password. For `password-changed`, the page to ask for one. */
  readonly link: string
}

interface Text {
  readonly subject: string
  readonly body: string
}

type Texts = Readonly<Record<MailKind, (facts: MailFacts) => Text>>

const english: Texts = {
  recovery: ({ link, server, username }) => ({
    subject: `Choose a new password for ${server}`,
    body: `Hello ${username},

somebody asked for a new password for your account on ${server}. If that was you, open this link:

${link}

It works once, within the next hour. If it was not you, you need not do anything: your password stays as it is.`
  }),
  "password-changed": ({ link, server, username }) => ({
    subject: `Your password for ${server} has changed`,
    body: `Hello ${username},

your account on ${server} has a new password. Other apps and browsers were logged out.

If that was not you, choose another password now:

${link}`
  })
}

const german: Texts = {
  recovery: ({ link, server, username }) => ({
    subject: `Neues Passwort für ${server}`,
    body: `Hallo ${username},

jemand möchte ein neues Passwort für dein Konto auf ${server}. Wenn du das warst, öffne diesen Link:

${link}

Er funktioniert einmal, innerhalb der nächsten Stunde. Wenn du es nicht warst, musst du nichts tun: Dein Passwort bleibt, wie es ist.`
  }),
  "password-changed": ({ link, server, username }) => ({
    subject: `Dein Passwort für ${server} wurde geändert`,
    body: `Hallo ${username},

dein Konto auf ${server} hat ein neues Passwort. Andere Apps und Browser wurden abgemeldet.

Wenn du das nicht warst, wähle jetzt ein anderes Passwort:

${link}`
  })
}

const spanish: Texts = {
  recovery: ({ link, server, username }) => ({
    subject: `Elige una nueva contraseña para ${server}`,
    body: `Hola, ${username}:

Alguien ha pedido una nueva contraseña para tu cuenta en ${server}. Si has sido tú, abre este enlace:

${link}

Funciona una sola vez, durante la próxima hora. Si no has sido tú, no tienes que hacer nada: tu contraseña sigue siendo la misma.`
  }),
  "password-changed": ({ link, server, username }) => ({
    subject: `Tu contraseña de ${server} ha cambiado`,
    body: `Hola, ${username}:

Tu cuenta en ${server} tiene una nueva contraseña. Se ha cerrado la sesión en las demás aplicaciones y navegadores.

Si no has sido tú, elige ahora otra contraseña:

${link}`
  })
}

const arabic: Texts = {
  recovery: ({ link, server, username }) => ({
    subject: `اختر كلمة مرور جديدة لحسابك على ${server}`,
    body: `مرحبًا ${username}،

طلب أحدهم كلمة مرور جديدة لحسابك على ${server}. إن كنت صاحب الطلب، فافتح هذا الرابط:

${link}

يعمل الرابط مرة واحدة خلال الساعة القادمة. إن لم تكن صاحب الطلب، فلا داعي لفعل شيء: ستبقى كلمة مرورك كما هي.`
  }),
  "password-changed": ({ link, server, username }) => ({
    subject: `تغيّرت كلمة مرورك على ${server}`,
    body: `مرحبًا ${username}،

أصبحت لحسابك على ${server} كلمة مرور جديدة. وسُجّل الخروج من التطبيقات والمتصفحات الأخرى.

إن لم تكن أنت من غيّرها، فاختر كلمة مرور أخرى الآن:

${link}`
  })
}

const japanese: Texts = {
  recovery: ({ link, server, username }) => ({
    subject: `${server} のパスワードを再設定してください`,
    body: `${username} さん

${server} のアカウントで、パスワードの再設定がリクエストされました。お心当たりがある場合は、次のリンクを開いてください。

${link}

このリンクは1時間以内に1回だけ使えます。お心当たりがない場合は、何もする必要はありません。パスワードは変更されません。`
  }),
  "password-changed": ({ link, server, username }) => ({
    subject: `${server} のパスワードが変更されました`,
    body: `${username} さん

${server} のアカウントのパスワードが変更されました。ほかのアプリとブラウザーからはログアウトしました。

お心当たりがない場合は、今すぐパスワードを再設定してください。

${link}`
  })
}

const chinese: Texts = {
  recovery: ({ link, server, username }) => ({
    subject: `重设你在 ${server} 的密码`,
    body: `${username}，你好：

有人申请重设你在 ${server} 的账号密码。如果是你本人，请打开下面的链接：

${link}

该链接在一小时内有效，且只能使用一次。如果不是你本人，请忽略此邮件，你的密码不会改变。`
  }),
  "password-changed": ({ link, server, username }) => ({
    subject: `你在 ${server} 的密码已更改`,
    body: `${username}，你好：

你在 ${server} 的账号密码已更改，其他应用和浏览器均已退出登录。

如果不是你本人操作，请立即重设密码：

${link}`
  })
}

const languages: Readonly<Record<string, Texts>> = {
  en: english,
  de: german,
  es: spanish,
  ar: arabic,
  ja: japanese,
  zh: chinese
}

/** Returns the first language of an `Accept-Language` header that we can write. */
export const languageOf = (header: string | undefined): string => preferredLanguage(header, languages)

export const textOf = (kind: MailKind, language: string, facts: MailFacts): Text =>
  (languages[language] ?? english)[kind](facts)
