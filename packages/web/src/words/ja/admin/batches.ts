/** Texts about finding accounts, batches, and the hold on sign-ups. */
import { counted } from "../../Grammar.ts"

export const batches = {
  title: "一括操作",
  hint: "複数のアカウントへのまとめての対応",
  empty: "一括操作はまだありません",
  filters: {
    name: "名前で検索",
    active: "有効なアカウントのみ",
    more: "その他の条件",
    posted: "投稿内の語句やリンク",
    email_domain: "メールのドメイン",
    ip: "IPアドレスまたはネットワーク",
    joined_after: "この日時以降に登録",
    joined_before: "この日時より前に登録",
    batch: "一括操作の対象のみ"
  },
  newcomer: "新規",
  pending: "承認待ち",
  groupOwner: "グループオーナー",
  select: (name: string) => `${name} を選択`,
  selectAll: "該当するすべてを選択",
  selectNone: "選択を解除",
  spared: counted("ja", { other: "除外した既存メンバーとグループオーナー：#件" }),
  selectSpared: "これらも選択",
  admittedTag: "招待・承認済み",
  admitted: counted("ja", { other: "選択中の招待・承認済みアカウント：#件" }),
  spareAdmitted: "これらを除外",
  onlyNewest: counted("ja", { other: "一度に扱えるのは最新の#件までです。" }),
  actions: {
    suspend: counted("ja", { other: "#件を凍結" }),
    approve: counted("ja", { other: "#件を承認" }),
    vouch: counted("ja", { other: "#件を信頼済みにする" }),
    reject: counted("ja", { other: "#件を却下" })
  },
  hints: {
    suspend: "投稿は非表示になり、通報は解決済みになります。メールは送られません。後で取り消せます。",
    approve: "新規アカウント向けの制限は適用されなくなります。",
    vouch:
      "新規アカウント向けの制限がなくなり、その制限で保留された投稿が届きます。メンバーのブロックやフィルターは引き続き適用されます。元に戻せません。",
    reject: "アカウントは削除され、メールは送られません。元に戻せません。",
    undo: "この操作による凍結を解除し、通報を未解決に戻します。他の措置は残ります。",
    delete: "この操作で凍結中のアカウントを、すべての内容とともに削除します。元に戻せません。"
  },
  results: {
    suspend: counted("ja", { other: "#件を凍結しました" }),
    approve: counted("ja", { other: "#件を承認しました" }),
    vouch: counted("ja", { other: "#件を信頼済みにしました" }),
    reject: counted("ja", { other: "#件を却下しました" }),
    undo: counted("ja", { other: "#件の凍結を解除しました" }),
    delete: counted("ja", { other: "#件を削除しました" })
  },
  skipped: counted("ja", { other: "#件は対象外" }),
  suspendedOn: (when: string) => `${when}に凍結`,
  ofAccount: "このアカウントを含む一括操作",
  open: "一括操作で開く",
  progress: "進行状況",
  show: "アカウントを表示",
  undo: "取り消す",
  delete: "アカウントを削除",
  hold: {
    surge: (when: string) => `${when} から登録が急増しました`,
    until: (when: string) => `${when} まで、招待のない登録には承認が必要です。`,
    networks: (networks: string) => `対象は ${networks} のみです。`,
    review: "新しいアカウントを確認",
    start: counted("ja", { other: "すべての登録を#時間保留" }),
    end: "保留を終了",
    dismiss: "閉じる",
    offer: "誰でも登録でき、大量のスパムへの対策は無効です。"
  }
}
