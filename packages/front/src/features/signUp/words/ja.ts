import type { SignUpWords } from "./en.ts"

export const ja: SignUpWords = {
  invited: "招待されています。",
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
  ready: "アカウントの準備ができました",
  changed: "メールアドレスを変更しました",
  taken: "このアドレスは別のアカウントで使われています",
  expiredHint: "使用済みか、1日以上経過しています。続けるにはログインしてください。",
  greeting: (username) => `${username} さん`,
  mails: {
    "confirm-address": (server) => [
      `${server} のメールアドレスを確認してください`,
      `このアドレスが ${server} のアカウントに登録されました。お心当たりがない場合は無視してください。確認するには、1日以内に次のリンクを開いてください。`
    ],
    "address-changes": (server) => [
      `${server} のメールアドレスの変更について`,
      `${server} のアカウントに新しいメールアドレスが入力されました。お心当たりがない場合は、今すぐパスワードを変更し、次の宛先にご連絡ください。`
    ],
    approved: (server) => [
      `${server} へようこそ`,
      `${server} のアカウントが承認されました。こちらからログインできます。`
    ],
    rejected: (server) => [
      `${server} への登録申請について`,
      `${server} への申請は承認されず、アカウントは削除されます。ご質問は次の宛先までお願いします。`
    ],
    "applications-wait": (server) => [
      `${server} に登録申請があります`,
      `${server} の新しいアカウントが承認を待っています。承認待ちがなくなるまで、次のメールは送られません。`
    ]
  }
}
