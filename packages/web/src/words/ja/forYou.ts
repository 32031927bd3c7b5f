/** Texts about the ranked timeline. */
export const forYou = {
  title: "おすすめ",
  chronological: "最新の投稿",
  hint: "おすすめを調整",
  adjust: "このタイムラインを調整",
  end: "ここで見た投稿は、もう表示されません。",
  lookAgain: "さらに探す",
  isOff: "このサーバーでは「おすすめ」がオフになっています",
  reasons: {
    follow: (name: string) => `${name}さんをフォローしています`,
    hashtag: (tag: string) => `#${tag} をフォローしています`,
    like: (name: string) => `${name}さんがいいねしました`,
    repost: (name: string) => `${name}さんがリポストしました`,
    reply: (name: string) => `${name}さんが返信しました`,
    similar_likes: "好みの近い人がいいねしました",
    community: "あなたのコミュニティで話題",
    popular: "このサーバーで人気",
    small_account: "小さなアカウントの新しい投稿",
    recent: "このサーバーの最近の投稿",
    common_list: "サーバーが混雑しているため、全員に同じ一覧を表示しています"
  },
  score: (score: string) => `スコア ${score}`,
  showLess: "このような投稿を減らす",
  showingLess: "この投稿者とハッシュタグの表示を減らします",
  showLessHint: "投稿のメニューで選ぶと、その投稿者とハッシュタグの表示が減ります。",
  forget: (count: number) => `すべての投稿で取り消す（${count}）`,
  strangers: "フォローしていない人の投稿",
  shares: {
    none: "なし",
    few: "4分の1",
    half: "半分",
    most: "4分の3"
  },
  languages: "言語",
  languagesHint: "選ばない場合は、すべての言語を表示します。言語の指定がない投稿は常に表示されます。",
  addLanguage: "言語を追加",
  removeLanguage: (name: string) => `${name}を削除`,
  ownerSwitch: "「おすすめ」を提供する",
  ownerHint: "時系列とは別の、順位付けされたタイムラインです。過去2日間のいいね、リポスト、返信を使います。"
}
