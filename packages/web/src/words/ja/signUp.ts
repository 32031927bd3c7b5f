/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/internal/words/ja"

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
  applications: {
    title: "登録申請",
    hint: "承認待ちのアカウント",
    empty: "承認待ちはありません",
    unconfirmed: "未確認",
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
