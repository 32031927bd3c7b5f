/** What a person reads about their sanctions, on their page and in mails. */
import { statusPath } from "@rookery/domain/sanctions/Sanctions"
import type { Sanction } from "@rookery/store/sanctions/SanctionStore"

const en = {
  kinds: {
    none: { title: "Warning", effect: "The account works as before." },
    sensitive: {
      title: "Media marked as sensitive",
      effect: "Pictures and videos of the account are hidden behind a warning."
    },
    silence: {
      title: "Account limited",
      effect: "Only followers see the account’s posts in timelines, threads and search. New follows need approval."
    },
    disable: { title: "Account frozen", effect: "The account can’t be used. Its profile and posts stay visible." },
    suspend: { title: "Account suspended", effect: "The account can’t be used, and its profile and posts are hidden." }
  },
  appeals: {
    pending: "The appeal is waiting for a decision",
    approved: "The appeal was approved",
    rejected: "The appeal was rejected"
  },
  title: "Account status",
  none: "No warnings or sanctions",
  until: (time: string) => `Until ${time}`,
  forGood: "No end date",
  ended: "Ended",
  lifted: "Lifted",
  rules: "Rules concerned:",
  appealLabel: "Why should this be lifted? You can appeal once.",
  appeal: "Send appeal",
  logOut: "Log out",
  logInFirst: "Log in with your app in this browser, then open this page again.",
  mailIntro: (name: string) => `The moderators have made a decision about your account @${name}.`,
  mailLink: "Details and appeals:"
}

export type Texts = typeof en

const de: Texts = {
  kinds: {
    none: { title: "Verwarnung", effect: "Das Konto funktioniert wie bisher." },
    sensitive: {
      title: "Medien als heikel markiert",
      effect: "Bilder und Videos des Kontos stehen hinter einer Warnung."
    },
    silence: {
      title: "Konto eingeschränkt",
      effect:
        "Nur Follower sehen die Beiträge des Kontos in Timelines, Threads und der Suche. Neues Folgen muss bestätigt werden."
    },
    disable: {
      title: "Konto eingefroren",
      effect: "Das Konto kann nicht benutzt werden. Profil und Beiträge bleiben sichtbar."
    },
    suspend: {
      title: "Konto gesperrt",
      effect: "Das Konto kann nicht benutzt werden, Profil und Beiträge sind verborgen."
    }
  },
  appeals: {
    pending: "Der Einspruch wartet auf eine Entscheidung",
    approved: "Dem Einspruch wurde stattgegeben",
    rejected: "Der Einspruch wurde abgelehnt"
  },
  title: "Kontostatus",
  none: "Keine Verwarnungen oder Sanktionen",
  until: (time: string) => `Bis ${time}`,
  forGood: "Unbefristet",
  ended: "Beendet",
  lifted: "Aufgehoben",
  rules: "Betroffene Regeln:",
  appealLabel: "Warum sollte das aufgehoben werden? Du kannst einmal Einspruch einlegen.",
  appeal: "Einspruch senden",
  logOut: "Abmelden",
  logInFirst: "Melde dich in diesem Browser mit deiner App an und öffne dann diese Seite noch einmal.",
  mailIntro: (name: string) => `Die Moderation hat eine Entscheidung über dein Konto @${name} getroffen.`,
  mailLink: "Einzelheiten und Einspruch:"
}

const es: Texts = {
  kinds: {
    none: { title: "Advertencia", effect: "La cuenta funciona como antes." },
    sensitive: {
      title: "Archivos marcados como sensibles",
      effect: "Las imágenes y los vídeos de la cuenta se ocultan tras un aviso."
    },
    silence: {
      title: "Cuenta limitada",
      effect:
        "Solo sus seguidores ven las publicaciones de la cuenta en cronologías, hilos y búsquedas. Para seguir a alguien necesita aprobación."
    },
    disable: {
      title: "Cuenta congelada",
      effect: "La cuenta no se puede usar. Su perfil y sus publicaciones siguen visibles."
    },
    suspend: {
      title: "Cuenta suspendida",
      effect: "La cuenta no se puede usar, y su perfil y sus publicaciones están ocultos."
    }
  },
  appeals: {
    pending: "La apelación espera una decisión",
    approved: "La apelación fue aceptada",
    rejected: "La apelación fue rechazada"
  },
  title: "Estado de la cuenta",
  none: "No hay advertencias ni sanciones",
  until: (time: string) => `Hasta el ${time}`,
  forGood: "Sin fecha de fin",
  ended: "Finalizada",
  lifted: "Levantada",
  rules: "Normas afectadas:",
  appealLabel: "¿Por qué debería levantarse? Puedes apelar una vez.",
  appeal: "Enviar apelación",
  logOut: "Cerrar sesión",
  logInFirst: "Inicia sesión con tu aplicación en este navegador y vuelve a abrir esta página.",
  mailIntro: (name: string) => `El equipo de moderación ha tomado una decisión sobre tu cuenta @${name}.`,
  mailLink: "Detalles y apelaciones:"
}

const ar: Texts = {
  kinds: {
    none: { title: "تحذير", effect: "يعمل الحساب كالمعتاد." },
    sensitive: { title: "وُسمت الوسائط بأنها حساسة", effect: "تُخفى صور الحساب ومقاطعه خلف تحذير." },
    silence: {
      title: "الحساب مقيَّد",
      effect: "لا يرى منشورات الحساب في الخطوط الزمنية والمحادثات والبحث إلا متابعوه. وتحتاج متابعاته الجديدة إلى موافقة."
    },
    disable: { title: "الحساب مجمَّد", effect: "لا يمكن استخدام الحساب. ويبقى ملفه ومنشوراته ظاهرة." },
    suspend: { title: "الحساب معلَّق", effect: "لا يمكن استخدام الحساب، وملفه ومنشوراته مخفية." }
  },
  appeals: { pending: "الطعن في انتظار القرار", approved: "قُبل الطعن", rejected: "رُفض الطعن" },
  title: "حالة الحساب",
  none: "لا توجد تحذيرات أو عقوبات",
  until: (time: string) => `حتى ${time}`,
  forGood: "بلا تاريخ انتهاء",
  ended: "انتهت",
  lifted: "رُفعت",
  rules: "القواعد المعنية:",
  appealLabel: "لماذا ينبغي رفع هذا الإجراء؟ يمكنك الطعن مرة واحدة.",
  appeal: "إرسال الطعن",
  logOut: "تسجيل الخروج",
  logInFirst: "سجّل الدخول بتطبيقك في هذا المتصفح، ثم افتح هذه الصفحة من جديد.",
  mailIntro: (name: string) => `اتخذ المشرفون قرارًا بشأن حسابك @${name}.`,
  mailLink: "التفاصيل والطعن:"
}

const ja: Texts = {
  kinds: {
    none: { title: "警告", effect: "アカウントはこれまでどおり使えます。" },
    sensitive: { title: "メディアを閲覧注意に設定", effect: "このアカウントの画像と動画は警告の後ろに隠されます。" },
    silence: {
      title: "アカウントの制限",
      effect: "タイムライン、スレッド、検索では、フォロワーにだけ投稿が表示されます。新しいフォローには承認が必要です。"
    },
    disable: { title: "ログインの停止", effect: "アカウントは使えません。プロフィールと投稿は表示されたままです。" },
    suspend: { title: "アカウントの凍結", effect: "アカウントは使えず、プロフィールと投稿は非表示になります。" }
  },
  appeals: {
    pending: "異議申し立ては審査中です",
    approved: "異議申し立てが認められました",
    rejected: "異議申し立ては却下されました"
  },
  title: "アカウントの状態",
  none: "警告や処分はありません",
  until: (time: string) => `${time} まで`,
  forGood: "無期限",
  ended: "終了",
  lifted: "解除済み",
  rules: "該当するルール:",
  appealLabel: "解除すべき理由を書いてください。申し立ては1回だけできます。",
  appeal: "異議を申し立てる",
  logOut: "ログアウト",
  logInFirst: "このブラウザーでアプリからログインして、もう一度このページを開いてください。",
  mailIntro: (name: string) => `モデレーターがあなたのアカウント @${name} について決定を行いました。`,
  mailLink: "詳細と異議申し立て:"
}

const zh: Texts = {
  kinds: {
    none: { title: "警告", effect: "账号可以照常使用。" },
    sensitive: { title: "媒体被标记为敏感内容", effect: "该账号的图片和视频会隐藏在警告之后。" },
    silence: {
      title: "账号受限",
      effect: "只有关注者能在时间线、对话和搜索中看到该账号的帖子。新的关注需要对方批准。"
    },
    disable: { title: "账号被冻结", effect: "账号无法使用，个人资料和帖子仍然可见。" },
    suspend: { title: "账号被封禁", effect: "账号无法使用，个人资料和帖子已隐藏。" }
  },
  appeals: { pending: "申诉正在等待处理", approved: "申诉已通过", rejected: "申诉已被驳回" },
  title: "账号状态",
  none: "没有警告或处罚",
  until: (time: string) => `至 ${time}`,
  forGood: "无期限",
  ended: "已结束",
  lifted: "已解除",
  rules: "相关规则：",
  appealLabel: "为什么应当解除？你只能申诉一次。",
  appeal: "提交申诉",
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
