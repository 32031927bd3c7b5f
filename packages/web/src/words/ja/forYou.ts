/** Texts about the ranked timeline. */
export const forYou = {
  hint: "おすすめを調整",
  adjust: "このタイムラインを調整",
  end: "この先は、すでに見た投稿や見逃した投稿のおすすめです。",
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
    related_posts: "あなたがいいねした投稿と一緒によくいいねされています",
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
  languagesHint:
    "選ばない場合は、すべての言語を表示します。フォロー中の人の投稿と、言語の指定がない投稿は常に表示されます。",
  addLanguage: "言語を追加",
  removeLanguage: (name: string) => `${name}を削除`,
  tuning: {
    learning: "学習",
    weights: "重み",
    weightsHint: "各ソースが順位に与える影響の大きさです。",
    learn: "このサーバーから学習する",
    learnHint: "メンバーの反応に合わせて、おすすめの時間の尺度と重みを調整します。オフの場合は固定されます。",
    hint: "順位付けの精度と学習した内容",
    hitRate: "的中率",
    popularity: "人気の投稿のみの場合",
    about: "いいね、リポスト、返信の直前に、その投稿が本人の上位20件に入っていた割合です。",
    trials: "検証した反応の数",
    none: "まだ測定されていません。一定期間を経たアカウントが投稿に反応すると、サーバーは1時間ごとに学習します。",
    source: "要素",
    weight: "重み",
    origin: "設定元",
    origins: { default: "既定値", learned: "学習", setting: "運用者" },
    sources: {
      followed_account: "フォロー中のアカウントの投稿",
      followed_hashtag: "フォロー中のハッシュタグ",
      followees_engaged: "フォロー中のアカウントのいいね"
    }
  },
  ownerSwitch: "「おすすめ」を提供する",
  ownerHint: "時系列とは別の、順位付けされたタイムラインです。最近のいいね、リポスト、返信を使います。"
}
