/** Texts about the server's name, description and readers. */
export const server = {
  title: "サーバー",
  hint: "名前、説明、連絡先、閲覧できる人",
  name: "サーバー名",
  description: "説明",
  descriptionHint: "1〜2文で書いてください。訪問者やアプリに表示されます。",
  contact: "連絡先メールアドレス",
  membersOnly: "メンバー限定",
  membersOnlyHint: "ログインしないと何も読めません。誰でも登録できる設定は「承認制」に変わります。",
  nowByApproval: "保存しました。新しいメンバーには承認が必要になりました。「新規登録」で変更できます。",
  contactHint: "このメールアドレスはだれでも見られます。",
  fixed: (variable: string) =>
    `環境変数 ${variable} で設定されています。ここで変更するには、変数を削除してサーバーを再起動してください。`
}
