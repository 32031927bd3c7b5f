/** The texts of the server's pages, mails and push messages in Japanese. */
import type { Texts } from "./en.ts"
import { problems } from "./problems/ja.ts"

export const signUpModes = {
  question: "アカウントを作成できる人",
  names: {
    open: "誰でも",
    approval: "承認制",
    invitation: "招待制",
    closed: "受付停止"
  },
  hints: {
    open: "誰でも登録できます。",
    approval: "モデレーターが申請を確認します。招待された人は承認不要です。",
    invitation: "招待リンクを持つ人だけです。",
    closed: "招待があっても登録できません。"
  },
  limited: "環境変数 REGISTRATIONS_OPEN により、最初の2つは選べません。"
}

export const readers = {
  question: "このサーバーを閲覧できるのは？",
  names: { members: "メンバーのみ", everybody: "全員" },
  hints: {
    members: "ログインしないと何も読めません。誰でも登録できる設定は「承認制」に変わります。",
    everybody: "公開の投稿とプロフィールは、インターネット全体と検索エンジンに公開されます。"
  }
}

/** The web app shows these too. As an export of their own, they are all that its bundle takes from this file. */
export const sanctions: Texts["sanctions"] = {
  kinds: {
    none: { title: "警告", effect: "アカウントはこれまでどおり使えます。", lifted: "警告が取り消されました" },
    sensitive: {
      title: "メディアを閲覧注意に設定",
      effect: "このアカウントの画像と動画は警告の後ろに隠されます。",
      lifted: "メディアの閲覧注意が解除されました"
    },
    silence: {
      title: "アカウントの制限",
      effect:
        "タイムライン、スレッド、検索では、フォロワーにだけ投稿が表示されます。新しいフォローには承認が必要です。",
      lifted: "制限が解除されました"
    },
    disable: {
      title: "ログインの停止",
      effect: "アカウントは使えません。プロフィールと投稿は表示されたままです。",
      lifted: "ログインの停止が解除されました"
    },
    suspend: {
      title: "アカウントの凍結",
      effect: "アカウントは使えず、プロフィールと投稿は非表示になります。",
      lifted: "凍結が解除されました"
    },
    delete_statuses: {
      title: "投稿の削除",
      effect: "モデレーターがこのアカウントの投稿を削除しました。",
      lifted: "あなたの投稿の削除は誤りでした"
    }
  },
  roles: {
    none: "運営チームのメンバーではなくなりました",
    moderator: "モデレーターになりました",
    admin: "管理者になりました",
    owner: "このサーバーのオーナーになりました"
  },
  groupDeleted: (name: string) => `あなたのグループ ${name} は削除されました`,
  renamed: (name: string) => `ユーザー名が ${name} に変更されました。今後はこの名前でログインしてください`,
  broughtBack: (day: string) =>
    `あなたのアカウントは ${day} のバックアップから復元されました。パスワード、ブロック、フォロワーを確認してください`,
  appeals: {
    pending: "異議申し立ては審査中です",
    approved: "異議申し立てが認められました",
    rejected: "異議申し立ては却下されました"
  },
  title: "アカウントの状態",
  none: "警告や処分はありません",
  until: (time) => `${time} まで`,
  forGood: "無期限",
  ended: "終了",
  lifted: "解除済み",
  rules: "違反したルール:",
  postOf: (time: string) => `${time}の投稿`,
  postDeleted: "削除済み",
  attachments: (count: string) => `添付: ${count}件`,
  appealLabel: "解除すべき理由を書いてください。申し立ては1回だけできます。",
  appeal: "異議を申し立てる"
}

export const ja: Texts = {
  logIn: "ログイン",
  logInTo: (server) => `${server} にログイン`,
  name: "ユーザー名またはメールアドレス",
  password: "パスワード",
  newHere: "はじめてですか？",
  backTo: (server) => `${server} に戻る`,
  wrongPassword: "ユーザー名またはパスワードが違います。",
  tooManyGuesses: "パスワードの誤りが多すぎます。しばらく待つか、以前ログインした端末やネットワークでお試しください。",
  outdated: "ページの有効期限が切れました。もう一度お試しください。",
  failed: () => "現在処理できません。しばらくしてからお試しください。",
  refusals: {
    tooMany: "お使いのネットワークからのリクエストが多すぎます。",
    invitationPasses: "スタッフの招待リンクがあれば、すぐに登録できます。",
    busy: "サーバーが混み合っているか、現在利用できません。",
    retry: (when) => `${when}にもう一度お試しください。`,
    reload: "その際にこのページを再読み込みすると、フォームが再送信されます。",
    tooLarge: "フォームの内容が大きすぎます。前のページに戻り、入力を短くしてください。",
    damaged: "フォームが最後まで届きませんでした。前のページに戻り、もう一度送信してください。",
    staffOnly: "このサーバーにログインできるのはスタッフだけです。",
    noAccess:
      "お使いのネットワークからはこのサーバーにアクセスできません。別のネットワークを使うか、運営者にお問い合わせください。"
  },
  unreachable: {
    other: "この操作に必要なサーバーの一部が現在利用できません。数分後にもう一度お試しください。",
    noAccount:
      "登録内容を確認するサーバーの一部が現在利用できません。アカウントは作成されていません。数分後にもう一度お試しください。",
    maybeAccount:
      "登録中にサーバーの一部が応答しなくなりました。アカウントはすでに作成されている可能性があります。数分後に、まずログインをお試しください。"
  },

  signUp: "アカウントを作成",
  join: (server) => `${server} に参加`,
  username: "ユーザー名",
  usernameHint: "半角英数字とアンダースコアが使えます。後から変更できません。",
  email: "メールアドレス",
  passwordHint: (min) => `${min}文字以上。無関係な単語をいくつか並べると、覚えやすく推測されにくくなります。`,
  agreement: "他の人に敬意をもって接します",
  create: "アカウントを作成",
  haveAccount: "アカウントをお持ちですか？",
  closed: (server) => `${server} は新規登録を受け付けていません`,
  closedHint: "現在、アカウントを作成できるのはサーバーの運営者だけです。",

  blank: "入力してください。",
  taken: "すでに使われています。",
  reserved: "この名前は予約されています。",
  notAccepted: "同意が必要です。",
  tooShort: (min) => `${min}文字以上にしてください。`,
  tooLong: (max) => `${max}文字以内にしてください。`,
  badUsername: "半角英数字とアンダースコアだけを使ってください。",
  badEmail: "メールアドレスが正しくありません。",
  badPassword: "よく使われるものや名前に近いものは、簡単に推測されます。別のパスワードにしてください。",

  forgot: "パスワードをお忘れですか？",
  askOperators: (server) => `${server} の運営者が再設定用のリンクを発行できます。ユーザー名を添えてご連絡ください：`,
  forgotHint: "再設定用のリンクをお送りします。",
  sendLink: "リンクを送信",
  tooManyMails: "すでに何通か送信しました。迷惑メールを確認するか、1時間後にお試しください。",
  sent: "メールをご確認ください",
  sentHint: "該当するアカウントがあれば、そのメールアドレスにリンクが届きます。有効期間は1時間です。",
  nothingThere: "数分たっても届かない場合は、迷惑メールをご確認ください。",
  tryAnother: "別のアドレスを試す",
  reset: "新しいパスワードを設定",
  resetHint: (account) => `アカウント ${account} のパスワードです。すべてのアプリとブラウザーからログアウトされます。`,
  newPassword: "新しいパスワード",
  save: "保存",
  expired: "このリンクは無効です",
  expiredHint: "リンクは1時間以内に1回だけ使えます。",
  askAgain: "新しいリンクを受け取る",
  saved: "新しいパスワードを保存しました",
  savedHint: "新しいパスワードでアプリにログインできます。",

  consent: {
    asks: (app) => `${app}があなたのアカウントの使用を求めています。`,
    question: (app) => `${app}にアカウントの使用を許可しますか？`,
    unnamed: "名前のないアプリ",
    loggedInAs: (account) => `${account}としてログインしています。`,
    otherAccount: "別のアカウントを使う",
    goesTo: (place) => `アクセスを受け取るのは${place}です。`,
    website: (host) => `ウェブサイト ${host}`,
    app: (scheme) => `この端末で ${scheme} のリンクを開くアプリ`,
    program: (computer) => `${computer}上のプログラム`,
    thisComputer: "このコンピューター",
    person: (you) => `${you}（コピー用のコードとして）`,
    you: "あなた",
    cautions: {
      website: "アプリ名はアプリが自由に付けられます。このアドレスを信頼できる場合のみ続けてください。",
      app: "アプリ名はアプリが自由に付けられます。信頼できるアプリで今この操作を始めた場合のみ続けてください。",
      computer:
        "アプリ名はアプリが自由に付けられます。信頼できるプログラムで今この操作を始めた場合のみ続けてください。",
      person:
        "コードを知っている人は誰でもあなたのアカウントを使えます。信頼できるアプリにのみ入力し、誰にも送らないでください。"
    },
    able: "アプリに許可される操作:",
    scopes: {
      "profile": "名前と画像を見る",
      "read": "あなたが見られるものをすべて見る",
      "write": "あなたとして投稿、編集、削除する",
      "follow": "フォロー、ブロック、ミュートを変更する",
      "push": "通知を受け取る",
      "admin:read": "モデレーター向けの情報を見る",
      "admin:write": "モデレーターとして操作する"
    },
    see: (what) => `閲覧: ${what}`,
    change: (what) => `変更: ${what}`,
    moderation: (what) => `モデレーション – ${what}`,
    allow: "許可する",
    deny: "拒否する",
    code: "認可コード",
    copyCode: (app) => `このコードを${app}にコピーしてください`,
    codeHint: "1回だけ、数分間有効です。誰にも教えないでください。",
    denied: "拒否しました",
    deniedHint: (app) => `${app}にはアクセスを許可しませんでした。このページは閉じてかまいません。`,
    stale: "このページは期限切れです",
    startAgain: "最初からやり直す",
    staleHint: "またこのページに戻る場合は、ブラウザーでCookieが無効になっている可能性があります。",
    refused: "このリクエストは無効です",
    refusedHint: "ここへ案内したアプリに問題があります。アプリからやり直してください。",
    goBack: "戻る",
    goBackTo: (place) => `（${place}）`
  },

  steps: {
    secondStep: "本人確認",
    code: "コード",
    codeHint: "認証アプリの6桁の数字、またはリカバリーコード。",
    recoveryCode: "リカバリーコード",
    recoveryHint: "パスキーが手元にない場合に使います。各コードは1回だけ使えます。",
    wrongCode: "コードが正しくないか、すでに使われています。",
    tooManyCodes: "間違ったコードが多すぎます。しばらく待つか、パスキーかリカバリーコードを使ってください。",
    lostAll: (server) => `すべて失くした場合は、${server}の運営者がリセットできます。`,
    withPasskey: "パスキーでログイン",
    usePasskey: "パスキーを使う",
    noPasskey: "パスキーが使われませんでした。もう一度お試しください。",
    wrongPasskey: "このパスキーはここでは使えません。",
    passkeysUnsupported: "パスキーには対応ブラウザとJavaScriptが必要です。",
    withProvider: (provider) => `${provider}でログイン`,
    isNew: (provider) => `${provider}で本人確認ができました。ここで使う名前を選んでください。`,
    linkInstead: (provider) => `パスワードでログインし、設定で${provider}を連携してください。`,
    addressRefused: (address, problem) => `アドレス ${address} は使えません。${problem}`,
    linkedToOther: (provider) => `この${provider}のアカウントは、すでに別のアカウントと連携しています。`,
    notYours: (provider) => `この${provider}のアカウントは、あなたのアカウントと連携していません。`,
    cancelled: (provider) =>
      `${provider} でのログインがキャンセルされたか、${provider} がアクセスを許可していません。もう一度試すか、${provider} アカウントの管理者にお問い合わせください。`,
    providerFailed: (provider) =>
      `${provider} が応答しないか、このサーバーを受け付けませんでした。数分後にもう一度お試しください。解決しない場合は、サーバーの運営者にお知らせください。理由はログに記録されています。`,
    notAskedAgain: (provider) =>
      `${provider} が再ログインを求めませんでした。${provider} からログアウトして、もう一度お試しください。`,
    useOtherIdentity: (provider) => `${provider} からログアウトして、別のアカウントでお試しください。`,
    withoutPassword: (link) => `パスワードのないアカウントの場合は、先にログインページで「${link}」を選んでください。`,
    addressTaken: (address, provider) =>
      `アドレス ${address} は既存のアカウントで使われているため、新しいアカウントには使えません。そのアカウントにパスワードでログインし、設定で ${provider} を連携してください。`,
    askStaff: (contact) => `お困りの場合は ${contact} にご連絡ください。`,
    mayNotJoin: "ここではアカウントを作成できません。",
    noProvider:
      "このサーバーにはシングルサインオンがありません。パスワードでログインするか、ログインページのリンクからパスワードを設定してください。",
    tryAgain: "もう一度試す",
    stopped: "うまくいきませんでした",
    expired: "このログインは期限切れか、別のブラウザで開始されました。最初からやり直してください。"
  },

  requiredSignOn: {
    refused: "このサーバーではシングルサインオンが必須です。プロバイダー経由でログインしてください。",
    linkFirst:
      "このサーバーではシングルサインオンが必須です。先にアカウントを連携してください。次回のログイン時に案内されます。",
    notLinked: (provider) => `${provider}とまだ連携していないアカウントをお持ちですか？`,
    openFold: (fold) => `アカウントを連携するには、ログインページで「${fold}」を開いてください。`,
    onceMore: "最後に一度だけ、これまでの方法でログインしてください。続けてアカウントを連携します。",
    link: (provider) => `${provider}を連携`,
    linkMeaning: (provider, account) =>
      `このサーバーでは${provider}が必須になりました。そちらでログインして、アカウント ${account} と連携してください。以後はその方法でのみログインします。`,
    signUp: (provider) => `${provider}でログインすると、ここにアカウントを作成できます。`,
    noNewPassword: (provider) =>
      `アカウントが${provider}と連携済みの場合、メールは届きません。そちらでログインしてください。`
  },

  joining: {
    invited: "招待されています。",
    invitedBy: (name) => `${name}さんから招待されています。`,
    willJoin: (groups) => `${groups}に参加します。`,
    yourName: (name) => `プロフィールには「${name}」という名前が表示されます。後で変更できます。`,
    logInToJoin: "ログインして参加",
    noAccountsByLink:
      "このリンクではアカウントを作成できません。アカウントがない場合は、サーバーの運営者にお問い合わせください。",
    followInviter: (name) => `${name}さんをフォローする`,
    byApproval: "新しいアカウントは、モデレーターの承認後に使えるようになります。",
    reason: "参加したい理由",
    rules: "ルール",
    terms: "利用規約",
    privacy: "プライバシーポリシー",
    agreement: "上記を読み、同意します",
    byInvitation: "招待が必要です",
    badInvitation: "この招待は無効です",
    askForInvitation: "メンバーかサーバーの運営者に招待リンクを依頼してください。",
    blockedNetwork: "このネットワークからは登録できません",
    blockedNetworkHint: "サーバーの運営者がブロックしています。",
    blockedEmail: "このアドレスは使用できません。",
    sentTo: (email) => `${email} にリンクを送りました。開いてアドレスを確認してください。`,
    sendAgain: "リンクを再送信",
    confirm: "メールアドレスの確認",
    confirmButton: "確認する",
    pending: "アカウントは承認待ちです",
    pendingHint: "モデレーターが承認するとログインできます。後でもう一度お試しください。",
    pendingMailHint: "結果はメールでお知らせします。",
    proceed: "続ける",
    ready: "アカウントの準備ができました",
    changed: "メールアドレスを変更しました",
    taken: "このアドレスは別のアカウントで使われています",
    expiredHint: "使用済みか、1日以上経過しています。続けるにはログインしてください。"
  },

  setup: {
    title: "サーバーの初期設定",
    intro: "あなたがこのサーバーのオーナーになります。サーバーの情報はあとから設定で変更できます。",
    account: "あなたのアカウント",
    useAccount: "既存のアカウントを使う",
    createAccount: "新しいアカウントを作る",
    server: "あなたのサーバー",
    labels: { title: "サーバー名", description: "説明", contactEmail: "連絡先メールアドレス" },
    hints: {
      title: "すべてのページとアプリに表示されます。",
      description: "1〜2文で書いてください。訪問者やアプリに表示されます。",
      contactEmail: "このメールアドレスはだれでも見られます。"
    },
    fixed: (variable) => `環境変数 ${variable} で設定されています。`,
    finish: "設定を完了する",
    chooseReaders: "このサーバーを閲覧できる人を選んでください。",
    chooseMode: "アカウントを作成できる人を選んでください。",
    busy: "別の初期設定が進行中です。少し待ってからもう一度お試しください。",
    elsewhere:
      "このアカウントは別のデータセンターにあります。そちらで「rookery accounts role NAME owner」を実行してください。",
    expiredHint:
      "初期設定のリンクは24時間以内に1回だけ使えます。オーナーがいない間は、サーバーの起動時に新しいリンクが表示されます。",
    done: "サーバーの準備ができました",
    doneHint: "お好きな Mastodon アプリで、次のアドレスにログインしてください。"
  },

  documents: {
    privacy: "プライバシーポリシー",
    terms: "利用規約",
    from: (date) => `${date}から適用`,
    versions: "すべての版",
    missing: "このサーバーはその文書を公開していません。"
  },

  sanctions,
  signUpModes,
  readers,

  accountStatus: {
    logOut: "ログアウト",
    logInFirst: "このブラウザーでアプリからログインして、もう一度このページを開いてください。",
    mailIntro: (name) => `モデレーターがあなたのアカウント @${name} について決定を行いました。`,
    mailIntroOfGroup: (name) => `モデレーターがあなたのグループ @${name} について決定を行いました。`,
    othersApply: "ほかの処分は引き続き有効です。",
    postStaysDeleted: "投稿は復元できませんが、もう一度投稿できます。",
    appealWaits: (name) =>
      `@${name} さんが異議を申し立てました。この申し立てが審査中の場合、ほかの申し立てについてのメールは1日間送られません。`,
    mailLink: "詳細と異議申し立て:"
  },

  push: {
    favourite: (name) => `${name}さんがあなたの投稿にいいねしました`,
    important: (name) => `${name}さんからの重要な投稿`,
    reaction: (name, emoji) => `${name}さんがあなたの投稿に${emoji}でリアクションしました`,
    reblog: (name) => `${name}さんがあなたの投稿をリポストしました`,
    follow: (name) => `${name}さんにフォローされました`,
    follow_request: (name) => `${name}さんからフォローリクエストが届きました`,
    mention: (name) => `${name}さんからメンションされました`,
    reply: (name) => `${name}さんから返信がありました`,
    update: (name) => `${name}さんがあなたのリポストした投稿を編集しました`,
    status: (name) => `${name}さんが投稿しました`,
    poll: "アンケートが終了しました",
    "admin.report": "新しい通報",
    "admin.appeal": "新しい異議申し立て",
    "admin.sign_up": (name) => `${name}さんが登録しました`,
    moderation_warning: "モデレーターからのお知らせ",
    quote: (name) => `${name}さんがあなたの投稿を引用しました`,
    quoted_update: (name) => `${name}さんがあなたの引用した投稿を編集しました`,
    "group.invitation": (name, group) => `${name}さんがあなたを${group}に招待しました`,
    "group.request": (name, group) => `${name}さんが${group}への参加をリクエストしました`,
    "group.approval": (name) => `${name}への参加が承認されました`,
    "group.owner": (name) => `${name}のオーナーになりました`,
    "group.moderator": (name) => `${name}のモデレーターになりました`,
    "group.removal": (name) => `${name}のメンバーから外されました`,
    "group.post_removal": (name) => `モデレーターが${name}でのあなたの投稿を削除しました`,
    "report.decision": "あなたの通報への対応が完了しました",
    "review.pending": "あなたの投稿はモデレーターの承認待ちです",
    "review.approval": "モデレーターがあなたの投稿を承認しました",
    "review.rejection": "モデレーターがあなたの投稿を却下しました",
    "scheduled_status.failure": "あなたの投稿は公開されませんでした",
    "app.message": (name) => `${name}からのお知らせ`
  },

  activityMail: {
    unreadHeading: "新着のお知らせ",
    message: (name) => `${name}さんからメッセージが届きました`,
    andMore: (first, count) => `${first}（ほか${count}件）`,
    more: (count) => `ほか${count}件`,
    digestSubject: (server) => `${server}で見逃した投稿`,
    digestHeading: "離れていた間の出来事",
    unread: (count) => `未読の通知：${count}件`,
    filtered: (filter) => `フィルター：${filter}`,
    warning: (text) => `閲覧注意：${text}`,
    attachments: (count) => `添付：${count}件`,
    poll: "アンケート",
    open: "開く",
    quote: "投稿を引用しています",
    inGroup: (group) => `グループ: ${group}`,
    seeAll: "すべて見る",
    why: (server, username) => `このメールは${server}のアカウント ${username} 宛てです。`,
    settings: "メールの設定",
    unsubscribe: "配信を停止",
    unsubscribed: "配信を停止しました",
    confirm: {
      notifications: (username) =>
        `${username} へのメンション、メッセージ、フォローリクエスト、グループのメールを停止しますか？`,
      digest: (username) => `${username} へのダイジェストを停止しますか？`
    },
    ended: {
      notifications: (username) =>
        `${username} にはメンション、メッセージ、フォローリクエスト、グループのメールを今後送りません。`,
      digest: (username) => `${username} にはダイジェストを今後送りません。`
    },
    badLink: "このリンクは使えません",
    badLinkHint: "リンクが途中で切れているかもしれません。メールは設定からも停止できます。"
  },

  demo: {
    sample: "これはデモです。人物と投稿はすべてサンプルデータです。",
    member: "メンバーとして試す",
    owner: "オーナーとして試す"
  },

  otherWays: {
    title: "アカウントへのほかのログイン方法",
    hint: "これらはパスワードなしで使えるため、解除されます。心当たりがあり、残したいものはチェックを外してください。",
    end: (way) => `解除: ${way}`,
    sso: (name, date) => `${name} でのログイン（${date} に連携）`,
    passkey: (name, date) => `パスキー「${name}」（${date} に追加）`,
    totp: (date) => `認証アプリ（${date} に追加）`,
    recovery: (count) => `リカバリーコード: ${count} 個`,
    lastFactor: "ほかに第2要素が残らない場合、解除したパスキーはパスワードの後の確認用として残ります。",
    secondStep: "パスワードの後に、次のいずれかが求められます。",
    notMine: (contact) => `これらは設定で削除できます。心当たりがない場合は ${contact} にご連絡ください。`,
    remain: "これらは引き続きパスワードなしで使えます。設定で削除できます。"
  },

  leaving: {
    data: "あなたのデータ",
    download: "データをダウンロード",
    tooManyLinks: "データのリクエストが多すぎます。明日もう一度お試しください。",
    remove: "アカウントを削除",
    meaning:
      "投稿、画像、フォロー、いいね、メッセージは完全に削除され、異議申し立ても終了します。同じ名前やメールアドレスで再登録することはできません。",
    confirmWith: (provider) => `${provider} で確認`,
    needsPassword: "このアカウントにはパスワードがありません。先に設定してください。",
    unconfirmed: "先に本人確認をしてください。",
    wrongPassword: "パスワードが正しくありません。",
    confirm: "完全に削除",
    done: "アカウントを削除しました。"
  },

  accessChanges: {
    "totp-added": "認証アプリが追加されました。",
    "totp-removed": "認証アプリが削除されました。",
    "passkey-added": "パスキーが追加されました。",
    "passkey-removed": "パスキーが削除されました。",
    "passkey-limited": "パスキーがパスワードと併用する場合にのみ使えるようになりました。",
    "sso-added": "シングルサインオンの ID が連携されました。",
    "sso-removed": "シングルサインオンの連携が解除されました。",
    "recovery-codes-replaced": "新しいリカバリーコードが作成されました。以前のコードは使えません。",
    "recovery-code-used": "リカバリーコードがログインに使われました。",
    renamed:
      "サーバーの運営者がユーザー名を上記の名前に変更しました。新しいユーザー名かメールアドレスでログインしてください。",
    "factors-reset":
      "サーバーの運営者が認証アプリ、パスキー、リカバリーコードを削除しました。すべてのアプリとブラウザーからログアウトしました。"
  },

  invitationMail: {
    subject: ({ server }) => `${server}への招待`,
    body: (
      { groups, inviter, link, server, username },
      until
    ) => `${username === "" ? "こんにちは。" : `${username}さん`}

${inviter ? `${inviter}さんから${server}に招待されています。` : `${server}に招待されています。`}${
  groups ? `${groups}に参加します。` : ""
}

次のリンクからアカウントを作成してください。

${link}

このリンクはあなた専用で、${until}まで1回だけ使えます。参加しない場合は、このメールを無視してください。`
  },
  accessMail: {
    subject: ({ server }) => `${server} のログイン方法が変更されました`,
    body: ({ link, server, username }, change) => `${username} さん

${server} のアカウントのログイン方法が変更されました。

${change}

お心当たりがない場合は、今すぐパスワードを再設定してください。ほかのログイン方法もそこで解除できます。

${link}`
  },

  testMail: {
    subject: (server) => `${server} からのテストメール`,
    body: (server) => `${server} からのテストメールです。メールサーバーは正しく動作しています。`
  },

  problems,
  mails: {
    "provider-ended": {
      subject: ({ server }) => `${server} のシングルサインオンが変更されました`,
      body: ({ link, server, username }) => `${username} さん

${server} では、アカウントに連携されているシングルサインオンが使えなくなりました。パスワードもパスキーもない場合は、こちらでパスワードを設定してください。

${link}`
    },
    recovery: {
      subject: ({ server }) => `${server} のパスワードを再設定してください`,
      body: ({ link, server, username }) => `${username} さん

${server} のアカウントで、パスワードの再設定がリクエストされました。お心当たりがある場合は、次のリンクを開いてください。

${link}

このリンクは1時間以内に1回だけ使えます。お心当たりがない場合は、何もする必要はありません。パスワードは変更されません。`
    },
    "staff-recovery": {
      subject: ({ server }) => `${server}の新しいパスワードを設定してください`,
      body: ({ link, server, username }) => `${username}さん

${server}の管理者の依頼により、新しいパスワードを設定するためのリンクをお送りします。

${link}

このリンクは1時間以内に1回だけ使えます。アカウントに入れるリンクなので、管理者を含め誰にも渡さないでください。使わなければ、パスワードは変わりません。`
    },
    "webhook-off": {
      subject: ({ server }) => `${server}のWebhookがオフになりました`,
      body: ({ link, server, username }) => `${username} さん

${server}のWebhookの受信先が「410 Gone」を返したため、Webhookをオフにしました。再びオンにするまでイベントは送信されません。

${link}`
    },
    "password-changed": {
      subject: ({ server }) => `${server} のパスワードが変更されました`,
      body: ({ link, server, username }) => `${username} さん

${server} のアカウントのパスワードが変更されました。ほかのアプリとブラウザーからはログアウトしました。

お心当たりがない場合は、今すぐパスワードを再設定してください。

${link}`
    },
    "confirm-address": {
      subject: ({ server }) => `${server} のメールアドレスを確認してください`,
      body: ({ link, server, username }) => `${username} さん

このアドレスが ${server} のアカウントに登録されました。お心当たりがない場合は無視してください。確認するには、1日以内に次のリンクを開いてください。

${link}`
    },
    "address-changes": {
      subject: ({ server }) => `${server} のメールアドレスの変更について`,
      body: ({ link, server, username }) => `${username} さん

${server} のアカウントに新しいメールアドレスが入力されました。お心当たりがない場合は、今すぐパスワードを変更し、次の宛先にご連絡ください。

${link}`
    },
    approved: {
      subject: ({ server }) => `${server} へようこそ`,
      body: ({ link, server, username }) => `${username} さん

${server} のアカウントが承認されました。こちらからログインできます。

${link}`
    },
    rejected: {
      subject: ({ server }) => `${server} への登録申請について`,
      body: ({ link, server, username }) => `${username} さん

${server} への申請は承認されず、アカウントは削除されます。ご質問は次の宛先までお願いします。

${link}`
    },
    "sign-up-surge": {
      subject: ({ server }) => `${server} で登録が急増しています`,
      body: ({ link, server, username }) => `${username} さん

${server} で登録が急増しています。スパムの可能性があるため、同様の登録は数時間、承認が必要になります。新しいアカウントを確認してください：

${link}`
    },
    "applications-wait": {
      subject: ({ server }) => `${server} に登録申請があります`,
      body: ({ link, server, username }) => `${username} さん

${server} の新しいアカウントが承認を待っています。承認待ちがなくなるまで、次のメールは送られません。

${link}`
    }
  }
}
