// Generated from k8sarch/sandbox/protocol/ by `python3 manage.py lint --fix protocol`.
// docs/reference/protocol.md describes the messages. Instants and durations are microseconds.

export interface MachineRow {
  role: "control-plane" | "worker" | "outside";
  zone: string;
  power: boolean;
  cable: boolean;
  slow: boolean;
  impairments?: Array<string>;
  since: number;
  change: number;
}

export interface ComponentRow {
  machine: string;
  program: string;
  running: boolean;
  frozen: boolean;
  leads: boolean;
  term: number | null;
  word: string;
  change: number;
  left_out?: boolean;
  why?: "" | "stopped" | "starting" | "failed" | "gone" | "invalid" | "image" | "exited" | "unhealthy";
  error?: string;
}

export interface NodeRow {
  ready: "True" | "False" | "Unknown";
  taints: Array<string>;
  unschedulable: boolean;
  revision: number;
  since: number;
  change: number;
  renewed?: number | null;
  lease_change?: number;
}

export interface PodRow {
  app: string;
  shape: number;
  version: string;
  hue: number;
  node: string;
  phase: string;
  ready: boolean;
  word: string;
  deleting: number | null;
  restarts: number;
  ip: string;
  created: number;
  bound: number | null;
  owner: string;
  replaces: string | null;
  stopped: boolean;
  uid: string;
  revision: number;
  change: number;
  born: number;
  grace?: number;
  replaced?: string;
}

export interface WorkloadRow {
  kind: string;
  desired: number;
  ready: number;
  updated: number;
  available: number;
  change: number;
}

export interface ServiceRow {
  cluster_ip: string;
  ready: Array<string>;
  not_ready: Array<string>;
  change: number;
}

export interface ProxyRow {
  rules: Record<string, Array<string>>;
  change: number;
}

export interface PodTraffic {
  rate: number;
  failed?: number;
}

export interface TrafficRow {
  rate: number;
  per_pod: Record<string, PodTraffic>;
}

export interface MetricsRow {
  writable?: boolean;
  full?: boolean;
  servers?: number;
  voters?: number;
  members?: number;
  desired?: number;
  ready?: number;
  success?: number | null;
  low?: number | null;
  answered?: number;
  failed?: number;
  latency?: number | null;
  last_failure?: number;
  act?: number;
  did?: string;
  before?: [number, number];
}

export interface EventRow {
  number: number;
  at: number;
  text: string;
  kind: string;
  subject: string;
  type: "Normal" | "Warning";
}

export interface BandRow {
  segments: Array<[number, number | null, string, string]>;
}

export interface TallyRow {
  up: number;
  desired: number;
  stood: number | null;
  below: number;
  below_since: number | null;
  anew: number;
  refused: number;
}

export interface SwitchRow {
  process: string;
  part: string;
  change: number;
}

export interface VisitorsRow {
  start: number;
  end: number;
  served: number;
  failed: number;
}

export interface TimerRow {
  owner?: string;
  text?: string;
  armed?: number;
  due?: number;
  then?: string;
  tied?: boolean;
  kind?: string;
  about?: string;
  change?: number | null;
  members?: number;
  count?: number;
}

export interface StopPicture {
  scene?: string;
  focus?: string;
  names?: Array<string>;
}

export interface TurningPointRow {
  scene?: string;
  focus?: string;
  names?: Array<string>;
  at: number;
  event: string;
  of: string;
  after: number;
  message: string;
  line?: string;
  wait?: string;
  pod?: string;
}

export interface Tables {
  machines?: Record<string, MachineRow>;
  components?: Record<string, ComponentRow>;
  nodes?: Record<string, NodeRow>;
  pods?: Record<string, PodRow>;
  workloads?: Record<string, WorkloadRow>;
  services?: Record<string, ServiceRow>;
  proxies?: Record<string, ProxyRow>;
  traffic?: Record<string, TrafficRow>;
  metrics?: Record<string, MetricsRow>;
  events?: Record<string, EventRow>;
  bands?: Record<string, BandRow>;
  tally?: Record<string, TallyRow>;
  switches?: Record<string, SwitchRow>;
  visitors?: Record<string, VisitorsRow>;
  timers?: Record<string, TimerRow>;
  turning_points?: Record<string, TurningPointRow>;
}

export interface AbsentView {
  title: string;
  absent: string;
  of?: string;
  choices?: Array<string>;
  selection?: string;
}

export interface BytesView {
  title: string;
  facts: Array<[string, string, string]>;
  row: SequenceMessage;
  previous: string;
  next: string;
  text: string;
  size: number;
  fields: Array<BytesField>;
  upstream: string;
}

export interface SequenceMessage {
  id: string;
  sent: number;
  arrives: number;
  from: string;
  to: string;
  kind: string;
  outcome: string;
  message: string;
  because: number;
}

export interface BytesField {
  name: string;
  value: string;
  at: number;
  from: number;
  to: number;
  depth: number;
}

export interface Consequences {
  kind: "caused";
  of: string;
  title: string;
  message: string;
  total: number;
  counts: Array<[string, number]>;
  tree: ConsequenceNode | null;
  missing: string | null;
}

export interface ConsequenceNode {
  number: number;
  at: number;
  message: string;
  detail: string;
  glyph: string;
  fact: string;
  children: Array<ConsequenceNode>;
  groups: Array<[string, number, number, number]>;
  more: number;
}

export interface Explanation {
  kind: "because";
  of: string;
  title: string;
  message: string;
  tables: Array<EvidenceTable>;
  waits: Array<RunningTimer>;
  absent: Array<AbsentProcess>;
  links: Array<ChainLink>;
  missing: string | null;
  kept_from: number | null;
  command: number;
}

export interface EvidenceTable {
  kind: string;
  title: string;
  head: Array<string>;
  rows: Array<Array<string>>;
  notes: Array<string>;
  mark: number | null;
}

export interface RunningTimer {
  owner: string;
  timer: string;
  about: string;
  since: number;
  due: number;
  then: string;
  number: number;
  yours: boolean;
  routine: boolean;
}

export interface AbsentProcess {
  process: string;
  so: string;
  believed: string;
  since: number | null;
  number: number;
}

export interface ChainLink {
  number: number;
  at: number;
  message: string;
  detail: string;
  glyph: string;
  fact: string;
  decided: ChangePosition | null;
  beside: Array<ChangeSummary>;
  evidence: Array<EvidenceTable>;
}

export interface ChangePosition {
  number: number;
  at: number;
}

export interface ChangeSummary {
  number: number;
  at: number;
  message: string;
  detail: string;
  glyph: string;
  fact: string;
}

export interface ManifestProblem {
  start: number;
  message: string;
}

export interface ManifestSuggestions {
  place: string;
  fields: Array<ManifestField>;
  is_value: boolean;
  about: ManifestField | null;
}

export interface ManifestField {
  name: string;
  type: string;
  help: string;
  needed: boolean;
}

export interface SequenceView {
  title: string;
  facts: Array<[string, string, string]>;
  choices: Array<string>;
  kinds: Record<string, number>;
  lifelines: Array<Lifeline>;
  rows: Array<SequenceMessage | SequenceMark>;
  bands: Array<SequenceBand>;
  since: number;
}

export interface Lifeline {
  address: string;
  name: string;
  program: string;
  here: boolean;
}

export interface SequenceMark {
  at: number;
  on: string;
  message: string;
  change: number;
  you: boolean;
  kind: string;
}

export interface SequenceBand {
  on: string;
  from: number;
  to: number | null;
  kind: "leads" | "cut";
  term: number;
}

export interface Resumed {
  changes: number;
  from: number;
}

export interface Fault {
  name: string;
  label: string;
  preview: string;
  needs: Array<string>;
  hidden: boolean;
}

export interface PartState {
  state: "todo" | "working" | "done" | "missed";
  message: string;
  at: number | null;
  restart: boolean;
}

export interface Measurement {
  value: number | string | boolean;
  begun: number;
  at: number;
  message: string;
}

export interface Verdict {
  passed: boolean;
  parts: Array<PartState>;
  measured: Record<string, Measurement>;
  begun: number | null;
  undecided: number;
  explained: boolean;
  scene?: [string, string];
}

export interface Patch {
  rows: Array<[string, string, Record<string, unknown> | null]>;
  at: number;
  number: number;
}

export interface BranchPatch {
  rows: Array<[string, string, Record<string, unknown> | null]>;
  at: number;
  number: number;
  branch: string;
}

export interface VisitorsBand {
  segments: Array<[number, number, number, number]>;
}

export interface Branch {
  letter: string;
  parent: string | null;
  forked_at: number;
  end: number;
  first: string;
  bands: Record<string, BandRow | VisitorsBand>;
  instructors: boolean;
  turning_points?: Record<string, TurningPointRow>;
}

export interface Difference {
  branch: string;
  after: number;
  by: number | null;
}

export interface ClockState {
  speed?: number;
  paused?: boolean;
  searching?: boolean;
  approaching?: boolean;
  over?: boolean;
  past?: boolean;
  held?: boolean;
  read_only?: boolean;
  undone?: string;
  stopped?: string;
}

export interface TimersRecord {
  title: string;
  timers: Array<TimerRow>;
}

export interface ProjectionMessage {
  speed?: number;
  paused?: boolean;
  searching?: boolean;
  approaching?: boolean;
  over?: boolean;
  past?: boolean;
  held?: boolean;
  read_only?: boolean;
  undone?: string;
  stopped?: string;
  kind: "projection";
  tables: Tables;
  at: number;
  number: number;
  spec: Record<string, unknown>;
  faults: Array<Fault>;
  reading: Array<string>;
  digest: string;
  differs: Difference | null;
  verdict: Verdict | null;
  end: number;
  branch: string;
  jumped?: boolean;
  rights?: "watch" | "travel" | "drive";
  sandbox?: string;
  server?: string;
  resumed?: Resumed | null;
  stream?: string;
  print?: number;
}

export interface FrameMessage {
  rows: Array<[string, string, Record<string, unknown> | null]>;
  at: number;
  number: number;
  speed?: number;
  paused?: boolean;
  searching?: boolean;
  approaching?: boolean;
  over?: boolean;
  past?: boolean;
  held?: boolean;
  read_only?: boolean;
  undone?: string;
  stopped?: string;
  kind: "frame";
  after: number;
  messages?: Array<[string, string, string, number, number, string, string]>;
  verdict?: Verdict;
  beside?: BranchPatch;
  sent: number;
  resumed?: Resumed;
}

export interface BranchesMessage {
  kind: "branches";
  current: string;
  branches: Array<Branch>;
}

export interface BesideMessage {
  kind: "beside";
  branch: string | null;
  tables?: Tables;
  at?: number;
  number?: number;
}

export interface SeekMessage {
  kind: "seek";
  at: number;
}

export interface PrintedMessage {
  kind: "printed";
  id: string;
  line: string;
  text: string;
  more?: boolean;
  failed?: boolean;
  directory?: string;
  print: number;
}

export interface BecauseMessage {
  kind: "because";
  of: string;
  title: string;
  message: string;
  tables: Array<EvidenceTable>;
  waits: Array<RunningTimer>;
  absent: Array<AbsentProcess>;
  links: Array<ChainLink>;
  missing: string | null;
  kept_from: number | null;
  command: number;
}

export interface CausedMessage {
  kind: "caused";
  of: string;
  title: string;
  message: string;
  total: number;
  counts: Array<[string, number]>;
  tree: ConsequenceNode | null;
  missing: string | null;
}

export interface SceneMessage {
  kind: "scene";
  name: string;
  focus: string;
  rows: Array<[string, string, Record<string, unknown> | null]>;
  whole: boolean;
  tables?: Array<string> | null;
}

export interface ComponentViewMessage {
  kind: "component_view";
  level: "map" | "messages" | "bytes";
  of: string;
  at: number;
  view: SequenceView | BytesView | AbsentView;
}

export interface ReadMessage {
  kind: "read";
  what: string;
  of: string;
  before: number;
  at: number;
  view: AbsentView | DocumentRecord | RevisionsRecord | WatchRecord | RaftRecord | TimersRecord;
}

export interface DocumentRecord {
  title: string;
  note: string;
  text: string;
  revision: number;
}

export interface RevisionsRecord {
  title: string;
  note: string;
  revisions: Array<RevisionEntry>;
  count: number;
  more: boolean;
  compacted: number;
}

export interface RevisionEntry {
  revision: number;
  verb: string;
  by: string;
  at: number | null;
  change: number | null;
  kept: boolean;
  whole: boolean;
  fields: Array<[string, string | null, string | null]>;
  more: number;
}

export interface WatchRecord {
  title: string;
  of: string;
  choices: Array<string>;
  selection: string;
  events: Array<WatchStreamEvent>;
  version: number;
  newest: number;
  server: string;
  more: boolean;
  behind: number;
}

export interface WatchStreamEvent {
  revision: number;
  type: string;
  key: string;
  at: number | null;
  change: number | null;
  seen: boolean;
}

export interface RaftRecord {
  title: string;
  of: string;
  choices: Array<string>;
  facts: string;
  entries: Array<RaftLogEntry>;
  more: boolean;
  offset: number;
}

export interface RaftLogEntry {
  index: number;
  term: number;
  what: string;
  by: string;
  state: "applied" | "committed" | "appended";
  change: number | null;
}

export interface CompletionsMessage {
  kind: "completions";
  line: string;
  words: Array<string>;
}

export interface FieldsMessage {
  place: string;
  fields: Array<ManifestField>;
  is_value: boolean;
  about: ManifestField | null;
  kind: "fields";
}

export interface ProblemsMessage {
  kind: "problems";
  problems: Array<ManifestProblem>;
}

export interface MomentMessage {
  kind: "moment";
  url: string;
  embed: string;
  tape: string;
  at: number;
}

export interface QueueMessage {
  kind: "queue";
  place: number;
}

export interface StoppedMessage {
  kind: "stopped";
  message: string;
}

export interface ErrorMessage {
  kind: "error";
  message: string;
  id?: string;
}

export interface BeatMessage {
  kind: "beat";
}

export type ServerMessage =
  | ProjectionMessage
  | FrameMessage
  | BranchesMessage
  | BesideMessage
  | SeekMessage
  | PrintedMessage
  | BecauseMessage
  | CausedMessage
  | SceneMessage
  | ComponentViewMessage
  | ReadMessage
  | CompletionsMessage
  | FieldsMessage
  | ProblemsMessage
  | MomentMessage
  | QueueMessage
  | StoppedMessage
  | ErrorMessage
  | BeatMessage;

export type Request =
  | { do: "hello"; since?: number | null; stream?: string | null; printed?: number | null }
  | { do: "seen"; number: number }
  | { do: "attend"; level: "closer" | "map" | "hidden" }
  | { do: "inject"; fault: string; machine?: string | null; process?: string | null; controller?: string | null }
  | { do: "heal"; fault: string; machine?: string | null; process?: string | null; controller?: string | null }
  | { do: "kubectl"; line: string; id?: string }
  | { do: "apply"; manifest: string; id?: string }
  | { do: "interrupt"; line: string }
  | { do: "say"; line: string }
  | { do: "move"; line: string }
  | { do: "remove_worker"; machine: string }
  | { do: "add_worker"; zone: string }
  | { do: "start_over" }
  | { do: "play" }
  | { do: "pause" }
  | { do: "pace"; speed: number }
  | { do: "undo"; at: number }
  | { do: "go"; at: number }
  | { do: "live" }
  | { do: "step"; what: "cause" | "event"; back: boolean }
  | { do: "run_until"; what: string; at?: number | null; of?: string }
  | { do: "approach"; seconds: number; slower?: boolean }
  | { do: "branch"; branch: string }
  | { do: "compare"; with?: string | null }
  | { do: "drop_branch"; branch: string }
  | { do: "why"; of: string; unasked?: boolean }
  | { do: "caused"; of: string }
  | { do: "scene"; name: string; focus?: string; system?: boolean }
  | { do: "component_view"; level: "map" | "messages" | "bytes"; of?: string; between?: Array<string>; kinds?: Array<string> }
  | { do: "read"; what: string; of: string; before?: number }
  | { do: "complete"; line: string }
  | { do: "fields"; text: string }
  | { do: "check"; text: string }
  | { do: "moment"; of?: string | null; scene?: string; focus?: string; system?: boolean; picture?: string | null }
  | { do: "predict"; number?: number | null; choice?: string | null; shape?: string | null }
  | { do: "looked"; of: string };
