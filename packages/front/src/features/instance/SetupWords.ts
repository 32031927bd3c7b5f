/** Texts of the set-up page, beyond those of the log-in pages. */
import type { Words } from "../auth/words/en.ts"

const en = {
  title: "Set up your server",
  intro: "You become its owner. You can change the server's details later in the settings.",
  account: "Your account",
  useAccount: "Use an existing account",
  createAccount: "Create a new account",
  server: "Your server",
  labels: { title: "Name of the server", description: "Description", contactEmail: "Contact address" },
  hints: {
    title: "It appears on every page and in apps.",
    description: "One or two sentences. Visitors and apps see them.",
    contactEmail: "Everybody can see this e-mail address."
  },
  fixed: (variable: string) => `The environment variable ${variable} sets this.`,
  finish: "Finish set-up",
  busy: "Another set-up is under way. Try again in a moment.",
  elsewhere: "This account belongs to another datacenter. Run “rookery accounts role NAME owner” there.",
  expiredHint:
    "A set-up link works once, and for 24 hours. As long as the server has no owner, it prints a new one when it starts.",
  done: "Your server is ready",
  doneHint: "Log in with any Mastodon app at this address:"
}

type SetupWords = typeof en

const de: SetupWords = {
  title: "Richte deinen Server ein",
  intro: "Danach gehört er dir. Seine Angaben kannst du später in den Einstellungen ändern.",
  account: "Dein Konto",
  useAccount: "Ein bestehendes Konto verwenden",
  createAccount: "Ein neues Konto erstellen",
  server: "Dein Server",
  labels: { title: "Name des Servers", description: "Beschreibung", contactEmail: "Kontaktadresse" },
  hints: {
    title: "Er steht auf jeder Seite und in Apps.",
    description: "Ein oder zwei Sätze. Besucher und Apps sehen sie.",
    contactEmail: "Alle können diese E-Mail-Adresse sehen."
  },
  fixed: (variable) => `Die Umgebungsvariable ${variable} legt das fest.`,
  finish: "Einrichtung abschließen",
  busy: "Gerade läuft eine andere Einrichtung. Versuch es gleich noch einmal.",
  elsewhere: "Dieses Konto gehört zu einem anderen Rechenzentrum. Führe dort „rookery accounts role NAME owner“ aus.",
  expiredHint:
    "Ein Einrichtungslink gilt einmal und 24 Stunden lang. Solange der Server niemandem gehört, zeigt er beim Start einen neuen.",
  done: "Dein Server ist bereit",
  doneHint: "Melde dich mit einer beliebigen Mastodon-App unter dieser Adresse an:"
}

const es: SetupWords = {
  title: "Configura tu servidor",
  intro: "El servidor será tuyo. Podrás cambiar sus datos más tarde en los ajustes.",
  account: "Tu cuenta",
  useAccount: "Usar una cuenta existente",
  createAccount: "Crear una cuenta nueva",
  server: "Tu servidor",
  labels: { title: "Nombre del servidor", description: "Descripción", contactEmail: "Dirección de contacto" },
  hints: {
    title: "Aparece en todas las páginas y en las aplicaciones.",
    description: "Una o dos frases. Las ven los visitantes y las aplicaciones.",
    contactEmail: "Cualquiera puede ver esta dirección de correo."
  },
  fixed: (variable) => `Lo fija la variable de entorno ${variable}.`,
  finish: "Terminar la configuración",
  busy: "Hay otra configuración en curso. Inténtalo de nuevo en un momento.",
  elsewhere: "Esta cuenta pertenece a otro centro de datos. Ejecuta allí «rookery accounts role NAME owner».",
  expiredHint:
    "El enlace de configuración sirve una vez y durante 24 horas. Mientras no tenga propietario, el servidor muestra uno nuevo al arrancar.",
  done: "Tu servidor está listo",
  doneHint: "Inicia sesión con cualquier aplicación de Mastodon en esta dirección:"
}

const ar: SetupWords = {
  title: "إعداد خادمك",
  intro: "سيصبح الخادم ملكًا لك. يمكنك تغيير بياناته لاحقًا في الإعدادات.",
  account: "حسابك",
  useAccount: "استخدام حساب موجود",
  createAccount: "إنشاء حساب جديد",
  server: "خادمك",
  labels: { title: "اسم الخادم", description: "الوصف", contactEmail: "عنوان التواصل" },
  hints: {
    title: "يظهر في كل صفحة وفي التطبيقات.",
    description: "جملة أو جملتان. يراهما الزوار والتطبيقات.",
    contactEmail: "يمكن للجميع رؤية عنوان البريد هذا."
  },
  fixed: (variable) => `يحدّد متغير البيئة ${variable} هذه القيمة.`,
  finish: "إنهاء الإعداد",
  busy: "هناك إعداد آخر جارٍ. يُرجى المحاولة بعد لحظات.",
  elsewhere: "هذا الحساب تابع لمركز بيانات آخر. يلزم تشغيل الأمر «rookery accounts role NAME owner» هناك.",
  expiredHint: "يعمل رابط الإعداد مرة واحدة ولمدة 24 ساعة. ما دام الخادم بلا مالك، فإنه يعرض رابطًا جديدًا عند تشغيله.",
  done: "خادمك جاهز",
  doneHint: "يمكنك تسجيل الدخول بأي تطبيق ماستودون على هذا العنوان:"
}

const ja: SetupWords = {
  title: "サーバーの初期設定",
  intro: "あなたがこのサーバーのオーナーになります。サーバーの情報はあとから設定で変更できます。",
  account: "あなたのアカウント",
  useAccount: "既存のアカウントを使う",
  createAccount: "新しいアカウントを作る",
  server: "あなたのサーバー",
  labels: { title: "サーバーの名前", description: "説明", contactEmail: "連絡先アドレス" },
  hints: {
    title: "すべてのページとアプリに表示されます。",
    description: "1〜2文で書いてください。訪問者やアプリに表示されます。",
    contactEmail: "このメールアドレスはだれでも見られます。"
  },
  fixed: (variable) => `環境変数 ${variable} で設定されています。`,
  finish: "設定を完了する",
  busy: "別の初期設定が進行中です。少し待ってからもう一度お試しください。",
  elsewhere:
    "このアカウントは別のデータセンターにあります。そちらで「rookery accounts role NAME owner」を実行してください。",
  expiredHint:
    "初期設定のリンクは24時間以内に1回だけ使えます。オーナーがいない間は、サーバーの起動時に新しいリンクが表示されます。",
  done: "サーバーの準備ができました",
  doneHint: "お好きな Mastodon アプリで、次のアドレスにログインしてください。"
}

const zh: SetupWords = {
  title: "设置你的服务器",
  intro: "你将成为它的所有者。服务器的信息之后可以在设置中修改。",
  account: "你的账号",
  useAccount: "使用已有账号",
  createAccount: "创建新账号",
  server: "你的服务器",
  labels: { title: "服务器名称", description: "简介", contactEmail: "联系地址" },
  hints: {
    title: "它会显示在每个页面和应用中。",
    description: "一两句话即可，访客和应用都能看到。",
    contactEmail: "所有人都能看到这个电子邮件地址。"
  },
  fixed: (variable) => `此项由环境变量 ${variable} 设定。`,
  finish: "完成设置",
  busy: "另一次设置正在进行，请稍后再试。",
  elsewhere: "这个账号属于另一个数据中心。请在那里运行“rookery accounts role NAME owner”。",
  expiredHint: "设置链接只能使用一次，24 小时内有效。只要服务器还没有所有者，它就会在启动时显示新的链接。",
  done: "你的服务器已就绪",
  doneHint: "用任意 Mastodon 应用登录这个地址："
}

const languages: Readonly<Record<string, SetupWords>> = { en, de, es, ar, ja, zh }

/** Returns the texts in the language of the log-in pages. */
export const setupWordsFor = ({ language }: Words): SetupWords => languages[language.code.split("-")[0]!] ?? en
