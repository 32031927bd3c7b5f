/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/words/ja"
import { counted } from "../Grammar.ts"

export const signUp = {
  expiresAfter: "有効期間",
  never: "無期限",
  until: (time: string) => `${time} まで`,
  mode: {
    title: "新規登録",
    hint: "参加できる人と招待できる人",
    ...signUpModes,
    inviters: "招待できる人",
    roles: {
      member: "すべてのメンバー",
      moderator: "モデレーター以上",
      admin: "管理者とオーナー",
      owner: "オーナーのみ"
    },
    protect: "スパム対策",
    protectHint:
      "招待も承認もされていない新しいアカウントは、3日間、知らない人に届く範囲が制限されます。登録が急増すると承認制になります。",
    confirm: "メールアドレスを確認する",
    confirmHint: "新しいアカウントとアドレスは、メールのリンクを開くと有効になります。",
    noMail: "「メール」でメールサーバーを設定するまで効果はありません。"
  },
  invitations: {
    one: "招待",
    title: "招待",
    hint: "リンクでメンバーを招待",
    intro: "リンクを知っている人は誰でも登録できます。",
    note: "メモ",
    maxUses: "使用回数（空欄で無制限）",
    create: "リンクを作成",
    copy: "リンクをコピー",
    revoke: "取り消す",
    uses: (count: string) => `使用回数：${count}`,
    states: {
      expired: "期限切れ",
      revoked: "取り消し済み",
      suspended: "作成者は凍結されています",
      used_up: "使用済み"
    },
    empty: "招待はまだありません",
    closed: "招待を含め、登録は停止中です。",
    notAllowed: "このサーバーでは、あなたの権限では招待できません。"
  },
  list: {
    title: "リストから招待",
    hint: "クラスやチームをまとめて、一人ずつ専用リンクで",
    intro:
      "表計算ソフトの行を貼り付けるか、CSVファイルを選んでください。列はメールアドレス、名前、グループで、必須はアドレスだけです。送信前に各行を確認できます。",
    people: "招待する人（1行に1人）",
    example: "hana@example.org, 山田 花, 将棋部",
    check: "リストを確認",
    nobody: "このリストには誰もいません。",
    tooLong: "リストが長すぎます。1,000人以下に分けてください。",
    openQuote: counted("ja", { other: "#行目の引用符が閉じられていません。" }),
    chooseAddresses: "メールアドレスの列を選んでください。",
    columns: "各列の内容",
    column: counted("ja", { other: "#列目" }),
    meanings: {
      email: "メールアドレス",
      name: "氏名",
      given: "名",
      family: "姓",
      groups: "グループ",
      ignored: "使わない"
    },
    groupsForAll: "リストの全員が参加するグループ",
    findGroup: "グループを検索",
    inviteMembers: "すでにアカウントがある人もグループに招待する",
    asMember: (name: string) => `${name} としてグループにのみ招待`,
    memberRefused: "参加禁止、ブロック、またはアカウントが無効のため、招待できないグループがあります。",
    toInvite: counted("ja", { other: "招待する人: #人" }),
    wereInvited: counted("ja", { other: "招待した人: #人" }),
    skipped: counted("ja", {
      other: "問題があるため除外: #件。リストを直してもう一度確認できます。同じ人が二度招待されることはありません。"
    }),
    withMail: "一人ずつ、1回だけ使えるリンクをメールで送ります。",
    mailsOnTheWay: "メールを送信しています。",
    withoutMail: "このサーバーはメールを送らないため、リンクはあなたから渡してください。それぞれ1回だけ使えます。",
    undelivered: "メールを配信できませんでした。リンクを直接渡すか、招待を取り消してもう一度招待してください。",
    groupsIgnored: "グループは変更されません。変更するには、招待を取り消してもう一度招待してください。",
    foreignGroups: "あなたがモデレーターではないグループです。招待したことがログに残ります:",
    leftToday: counted("ja", { other: "サーバーの1日の上限を超えています。今招待できる人数: #" }),
    send: counted("ja", { other: "#人を招待" }),
    download: "リンクをダウンロード（CSV）",
    person: "人",
    place: "行",
    line: counted("ja", { other: "#行目" }),
    ready: "招待できます",
    invited: "招待済み",
    accepted: "承諾済み",
    acceptedBy: (name: string) => `${name} が承諾`,
    usedBy: (name: string) => `別のアドレスの ${name} が使用`,
    inviteAgain: "もう一度招待",
    earlier: "個別の招待",
    unread: "この行は読み取れません。列と引用符を確認してください",
    problems: {
      invalid_email: "有効なメールアドレスがありません",
      duplicate: "同じアドレスが前の行にあります",
      member: "アカウントあり",
      invited: "すでに招待済み",
      blocked_email: "このアドレスはブロックされています",
      invalid_name: "名前が長すぎるか、文字化けしています",
      unknown_group: "グループが見つかりません:",
      ambiguous_group: "同じ名前のグループが複数あります。@ユーザー名で指定してください:",
      not_moderator: "あなたはこのグループのモデレーターではありません:",
      too_many_groups: "グループが多すぎます"
    }
  },
  help: {
    onlyUnconfirmed: "未確認のみ",
    waits: "この人はメールアドレスを確認していないため、まだログインできません。",
    confirm: "アドレスを確認済みにする",
    confirmMeaning: (email: string) =>
      `${email} が本人のアドレスだとわかっている場合にのみ確認済みにしてください。このアドレスのメールを読める人は、アカウントのパスワードを変更できます。`,
    confirmed: "アドレスを確認済みにしました",
    otherAddress: "アドレスが変更されています。もう一度確認してください。",
    sendLink: "パスワード再設定リンクを送る",
    sendLinkMeaning:
      "新しいパスワードを設定するリンクをメールで本人に送ります。あなたにリンクは表示されず、使われるまでは今のパスワードが有効です。",
    linkSent: "リンクを送信しています",
    noAddress: "このアカウントには確認済みのメールアドレスがありません。",
    noMail: "このサーバーはメールを送信できません。オーナーが「メール」で設定できます。",
    tooOften: "すでに何度かリンクを送りました。1時間後にもう一度お試しください。"
  },
  applications: {
    title: "登録申請",
    hint: "承認待ちのアカウント",
    empty: "承認待ちはありません",
    unconfirmed: "メール未確認",
    approve: "承認",
    reject: "却下",
    question: (username: string) => `${username} を却下しますか？アカウントは削除されます。`
  },
  blocks: {
    title: "登録のブロック",
    hint: "メールドメイン、アドレス、ネットワーク",
    kinds: {
      domains: "メールドメイン",
      addresses: "アドレス",
      networks: "ネットワーク"
    },
    hints: {
      domains: "サブドメインにも適用されます。既存のアカウントはそのままです。",
      addresses: "ドットや + 付きの別表記にも適用されます。保存されるのはハッシュのみです。",
      networks: "「アクセス禁止」は、そのネットワークを使うメンバーにも適用されます。"
    },
    domain: "ドメイン",
    network: "IP アドレスまたは範囲",
    severity: "効果",
    severities: {
      sign_up_requires_approval: "承認を必須にする",
      sign_up_block: "登録禁止",
      no_access: "アクセス禁止"
    },
    add: "ブロック",
    remove: "解除",
    test: "ブロック済みか調べる",
    isBlocked: "このアドレスはブロックされています",
    isNotBlocked: "このアドレスは一覧にありません",
    match: "調べたアドレス",
    refused: (count: number) => `過去7日間の拒否：${count}`,
    empty: "ブロックはありません"
  },
  email: {
    title: "メールアドレス",
    next: "新しいアドレス",
    password: "確認用パスワード",
    change: "アドレスを変更",
    waiting: (email: string) => `変更を完了するには、${email} に送ったリンクを開いてください。`,
    cancel: "元のアドレスのままにする",
    invalid: "有効なメールアドレスを入力してください。",
    taken: "このアドレスは別のアカウントで使われています。",
    blocked: "このアドレスは使用できません。"
  }
}
