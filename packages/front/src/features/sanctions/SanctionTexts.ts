/** What a person reads about their sanctions, on their page and in mails. */
import { statusPath } from "@rookery/domain/sanctions/Sanctions"
import { texts as sharedAr } from "@rookery/domain/sanctions/words/ar"
import { texts as sharedDe } from "@rookery/domain/sanctions/words/de"
import { texts as sharedEn } from "@rookery/domain/sanctions/words/en"
import { texts as sharedEs } from "@rookery/domain/sanctions/words/es"
import { texts as sharedJa } from "@rookery/domain/sanctions/words/ja"
import { texts as sharedZh } from "@rookery/domain/sanctions/words/zh"
import type { Sanction } from "@rookery/store/sanctions/SanctionStore"

const en = {
  ...sharedEn,
  logOut: "Log out",
  logInFirst: "Log in with your app in this browser, then open this page again.",
  mailIntro: (name: string) => `The moderators have made a decision about your account @${name}.`,
  mailLink: "Details and appeals:"
}

export type Texts = typeof en

const de: Texts = {
  ...sharedDe,
  logOut: "Abmelden",
  logInFirst: "Melde dich in diesem Browser mit deiner App an und öffne dann diese Seite noch einmal.",
  mailIntro: (name: string) => `Die Moderation hat eine Entscheidung über dein Konto @${name} getroffen.`,
  mailLink: "Einzelheiten und Einspruch:"
}

const es: Texts = {
  ...sharedEs,
  logOut: "Cerrar sesión",
  logInFirst: "Inicia sesión con tu aplicación en este navegador y vuelve a abrir esta página.",
  mailIntro: (name: string) => `El equipo de moderación ha tomado una decisión sobre tu cuenta @${name}.`,
  mailLink: "Detalles y apelaciones:"
}

const ar: Texts = {
  ...sharedAr,
  logOut: "تسجيل الخروج",
  logInFirst: "سجّل الدخول بتطبيقك في هذا المتصفح، ثم افتح هذه الصفحة من جديد.",
  mailIntro: (name: string) => `اتخذ المشرفون قرارًا بشأن حسابك @${name}.`,
  mailLink: "التفاصيل والطعن:"
}

const ja: Texts = {
  ...sharedJa,
  logOut: "ログアウト",
  logInFirst: "このブラウザーでアプリからログインして、もう一度このページを開いてください。",
  mailIntro: (name: string) => `モデレーターがあなたのアカウント @${name} について決定を行いました。`,
  mailLink: "詳細と異議申し立て:"
}

const zh: Texts = {
  ...sharedZh,
  logOut: "退出登录",
  logInFirst: "请在此浏览器中通过你的应用登录，然后重新打开本页。",
  mailIntro: (name: string) => `管理人员对你的账号 @${name} 作出了一项决定。`,
  mailLink: "详情与申诉："
}

const languages = new Map(Object.entries({ en, de, es, ar, ja, zh }))

export const of = (language: string): Texts => languages.get(language) ?? en

/** The server does not know the person's time zone. */
export const timeOf = (millis: number, language: string): string => {
  const format = { dateStyle: "medium", timeStyle: "short", timeZone: "UTC" } as const
  return `${new Date(millis).toLocaleString(languages.has(language) ? language : "en", format)} UTC`
}

/** Says how long a sanction lasts. */
export const termOf = ({ endsAt, isActive, liftedAt }: Sanction, language: string): string => {
  const texts = of(language)
  if (!isActive) return liftedAt === null ? texts.ended : texts.lifted
  return endsAt === null ? texts.forGood : texts.until(timeOf(endsAt, language))
}

/** The mail about a sanction, or about the decision on its appeal if there is one. */
export const mailOf = (
  sanction: Sanction,
  language: string,
  username: string,
  server: { readonly title: string; readonly publicUrl: string }
): { readonly subject: string; readonly body: string } => {
  const texts = of(language)
  const { appeal, isActive, kind, rules, text } = sanction
  const { effect, title } = texts.kinds[kind]
  const decision = appeal === null || appeal.state === "pending" ? undefined : texts.appeals[appeal.state]
  const parts = [
    texts.mailIntro(username),
    decision ?? "",
    // The approval of an appeal may arrive from another datacenter before the end of its sanction.
    appeal?.state === "approved" ? title : `${title} · ${termOf(sanction, language)}`,
    isActive && appeal?.state !== "approved" ? effect : "",
    text,
    rules.length === 0 ? "" : [texts.rules, ...rules].join("\n- "),
    `${texts.mailLink}\n${server.publicUrl}${statusPath}`
  ]
  return { subject: `${decision ?? title} · ${server.title}`, body: parts.filter((part) => part !== "").join("\n\n") }
}
