/** The short posts that fill the demo's past weeks, and those that arrive while it runs. */
import type { Line } from "./Community.ts"

/** Oldest first. */
export const past: ReadonlyArray<Line> = [
  ["alex", "The notice board at the station fell down again, so I made us this one. It is waterproof. #introduction"],
  ["ada", "Hello. I count the rooks at the station, and from now on I have somewhere to put the numbers. #birds"],
  ["marta", "Abro a las seis. El pan sale a las seis y cinco. Los cinco minutos son para saludar. #bread", "es"],
  ["ada", "88 nests today. The rooks were not consulted and dispute the figure. #birds"],
  ["sam", "Left on the number 4 this week: three umbrellas, one cello bow and a very calm tortoise."],
  ["sam", "The tortoise has been collected. His name is Express."],
  ["lena", "Heute gezählt: 412 Fahrräder am Bahnhof, 60 Ständer. Ich habe einen Verdacht, was fehlt.", "de"],
  ["marta", "My sourdough is eleven years old today. It celebrated by climbing out of the jar. #bread"],
  ["kenji", "この町に来て十年。同じ橋を三百回描いたが、まだ飽きない。 #drawing", "ja"],
  ["alex", "The dog has decided that the walk ends at the bakery. I have decided that it was my idea."],
  ["ada", "A pupil asked whether worms know that it is raining. We have cancelled the lesson and gone to find out."],
  ["omar", "افتتحت الورشة من جديد. المنفاخ أمام الباب للجميع، ليلًا ونهارًا.", "ar"],
  ["lena", "A bench is good if somebody falls asleep on it in the first week."],
  ["sam", "A small passenger asked if the tram sleeps standing up. It does."],
  ["noor", "Three in the morning on the ward. Everybody asleep, and the kettle and I very proud of that."],
  ["kenji", "雨の日は川の色を作るのに絵の具が五本いる。 #drawing", "ja"],
  ["marta", 'Burnt the first tray. They are in the window as "rustic", and nearly sold out. #bread'],
  ["lin", "有人还了一本逾期三十一年的书，里面夹着一张纸条：“很好看，读得慢。” #books", "zh"],
  ["ada", "Kingfisher under the third arch. Two seconds of blue, and the whole day is paid for. #birds"],
  ["omar", "The noise your bicycle makes at home and never in my workshop is called shyness. Bring it anyway."],
  ["lin", 'Today\'s request: "It was blue, and somebody in it had an aunt." Found it in four minutes. #books'],
  ["ivy", "I have far too many bean seeds and no self-control. Envelopes are on the gate of number 17. #garden"],
  ["lena", "Der Trampelpfad durch den Park wird jetzt ein richtiger Weg. Ihr hattet recht, der Plan nicht.", "de"],
  ["noor", "Walked home as the bakery opened. Dinner for me, breakfast for everybody else in the queue."],
  ["sam", "Waited eight seconds for a man running with a cake. Both arrived whole."],
  ["ivy", "The robin follows my spade so closely that I think he is my manager. #garden #birds"],
  ["tomas", "El río ha subido veinte centímetros. El ferry sale igual, solo que un poco más arriba. #river", "es"],
  ["ada", "Rooks remember faces. I have been polite for nine years, and today one nearly nodded. #birds"],
  ["marta", "Hoy hay bollos de canela. Lo digo bajito para que me quede uno.", "es"],
  [
    "kenji",
    "A child looked at my drawing for a long time and said that I had left out a duck. She was right. #drawing"
  ],
  ["tomas", "Fog so thick that I crossed by the smell of the coffee roaster. #river"],
  ["omar", "حمّصت اليوم بنًّا برائحة المشمش. الدراجات في الورشة صارت رائحتها جميلة أيضًا. #قهوة", "ar"],
  ["priya", "The choir has nineteen altos and one tenor. He is doing his best. Thursdays at seven. #music"],
  ["lin", "阅览室靠窗的位置今天被一只猫占了。它没有借书证，但很安静。", "zh"],
  ["alex", "Ten neighbours here already, and nobody has mentioned parking. I am proud of us."],
  ["ivy", "Planted garlic. Now comes my favourite part of gardening, which is going indoors. #garden"],
  ["sam", "The new timetable is the old timetable, with more confidence."],
  ["priya", "We rehearsed under the bridge for the echo. A duck came in two bars early. #music #river"],
  ["jonas", "Repair-Café, Bilanz: vier Toaster, zwei Lampen, ein Teddy. Alle haben überlebt. #repair", "de"],
  ["noor", "A patient taught me a card game at four in the morning. I suspect that he made up the rules as he won."],
  ["lena", "Spent the morning with a tape measure in Mill Street. Six people told me where their tree should go."],
  ["ada", "Class 6 has named all the snails. Results of the race are expected on Friday."],
  [
    "jonas",
    "Opened a radio from 1962 and found the wiring diagram glued inside. That is what manners look like. #repair"
  ],
  ["bea", "Water: six degrees. Me: delighted, eventually. #river"],
  ["marta", "Somebody paid for the next ten loaves and left before I could see who. Nine are left. #bread"],
  ["kenji", "夕方、カラスが一斉に駅へ帰っていく。通勤ラッシュはどこも同じだ。 #birds", "ja"],
  ["tomas", "Passengers today: 112 people, 31 bicycles, one wardrobe. #river"],
  ["lin", "The reading group has finished a book. After two years, we were all a little shocked. #books"],
  ["ivy", "Dug up a teaspoon, a marble and half a china dog. Best harvest this month. #garden"],
  ["omar", "A girl of seven fixed her own puncture today. I only held the tea. #repair"],
  ["priya", "We have a second tenor! He came to read the meter. #music"],
  ["bea", "A swan and I have reached an agreement about the steps. He gets the steps."],
  ["sam", "First frost. Every passenger told me about it, and I was glad each time."],
  ["lena", "Die Laternen an der alten Brücke sind bestellt. Warmes Licht, nach unten, wegen der Fledermäuse.", "de"],
  ["noor", "Day off. Slept through all of it. Five stars."],
  ["jonas", "It is nearly always the cable. I say this as somebody who took the whole thing apart first. #repair"],
  ["ada", "Forty fieldfares have emptied the school's rowan in one lunch break. #birds"],
  ["tomas", "Hoy el río estaba tan quieto que me dio pena arrancar el motor. #river", "es"],
  ["marta", 'New loaf: rye, walnut and pear. It needs a name, and "Gerald" is currently leading. #bread'],
  ["lin", "周末包了一百个饺子，本来想冻起来，结果邻居们闻着味儿就来了。", "zh"],
  ["alex", "The dog is fourteen today. He had a sausage, and a long think in the sun."],
  ["ivy", "Seed catalogue is here. In my head the allotment is now four hectares. #garden"],
  ["priya", "Tip for the high note: raise your eyebrows and think of somebody else's problem. #music"],
  ["bea", "Saw an otter at the weir, or a very good log. #river"],
  ["omar", "من ترك دراجة خضراء عندي منذ الصيف: لقد أصلحتها، وهي تسأل عنك.", "ar"]
]

/** In this order. A line that starts with a name replies to the last line of that person. */
export const later: ReadonlyArray<Line> = [
  ["marta", "@alex @robin The rye is out of the oven. I have put one aside for each of you. :bread:"],
  ["sam", "Somebody left a red bicycle bell on the tram. It rings for its owner at every bend."],
  ["kenji", "橋の上でスケッチしていたら、カラスに鉛筆を持っていかれた。 #birds", "ja"],
  ["priya", "@sam What note is it? We are short of an F sharp."],
  ["lena", "Die erste Bank steht. Sie ist schon besetzt.", "de"],
  ["jonas", "@lena Von mir. Sie wackelt nicht, ich bin fast enttäuscht.", "de"],
  ["ada", "Correction: 95 nests. One was hiding behind the station clock. :rook: #birds"],
  ["tomas", "A pencil has just fallen out of the sky onto my ferry. Anybody? #river"],
  ["kenji", "@tomas It is a 2B, slightly chewed. Not by me."],
  ["ivy", "Three leeks are on my gate, free to a good soup. #garden"],
  ["marta", "@ivy I know a soup that would give them a loving home."],
  ["noor", "Off to work. Good night, everybody who gets one."],
  ["omar", "القهوة جاهزة، والباب مفتوح. :coffee:", "ar"],
  ["lin", "The returns box had a library book from another town in it. We are treating it as a guest. #books"],
  ["priya", "Humming in the post office, and a stranger took the lower part. #music"],
  ["marta", "Quedan dos empanadas. Bueno, una.", "es"],
  ["tomas", "@marta Guárdamela. Estoy a cuatro minutos, como siempre.", "es"],
  ["jonas", "One screw is left over and the clock runs better than before. I will not be asking questions. #repair"],
  ["sam", "The heron is back on the tracks. We are running four minutes late, with dignity. #birds"],
  ["ada", "@sam Give him my regards, and a wide berth."],
  ["ivy", "The leeks have gone, and somebody left a jar of soup. That was quick. #garden"],
  ["bea", "It was an otter. The log has been cleared of all suspicion. #river"],
  ["lena", "Somebody has fallen asleep on the new bench. Project complete."],
  ["lin", "闭馆前，一个孩子问能不能把整个书架借走。我说先从三本开始。 #books", "zh"],
  ["ada", "The rooks are going to bed, and as usual all of them have something to add. #birds"]
]

const watchers = ["ada", "ivy", "kenji", "lena", "marta", "noor", "sam", "tomas"] as const
const birds = [
  "A heron",
  "A young rook",
  "A wren",
  "A cormorant",
  "A jay",
  "A grey wagtail",
  "One very round pigeon",
  "A moorhen",
  "A blackbird"
]
const places = [
  "on the old bridge",
  "outside the bakery",
  "at the ferry landing",
  "on the library steps",
  "by the tram stop",
  "in the school yard",
  "at the allotment gate"
]
const doings = [
  "waiting for nobody in particular",
  "inspecting a crust",
  "arguing with its reflection",
  "pretending not to see me",
  "having a thorough wash",
  "carrying something far too large",
  "apparently in charge",
  "enjoying the one patch of sun",
  "practising the same three notes",
  "looking as if it had forgotten why it came",
  "supervising the traffic"
]

const pick = <A>(list: ReadonlyArray<A>, n: number): A => list[n % list.length]!

/** The lengths of the lists share no factor, so the first 693 texts all differ. */
export const seen = (n: number): string => `${pick(birds, n)} ${pick(places, n)}, ${pick(doings, n)}.`

/** A report for the bird count. */
export const sighting = (n: number): Line => [pick(watchers, n), `${seen(n)} #birds`]
