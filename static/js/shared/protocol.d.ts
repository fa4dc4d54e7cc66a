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
  word: "" | "starting" | "running" | "frozen" | "stopped" | "off" | "leads" | "stands by" | "in step" | "serving" | "no etcd" | "unhealthy" | "no writes" | "leader" | "follower" | "no leader";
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
  word: "Pending" | "starting" | "Running" | "not ready" | "back-off" | "ErrImagePull" | "Terminating" | "Completed" | "Failed" | "Unknown";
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
  created_by?: string;
  bound_by?: string;
  deleted_by?: string;
}

export interface ContainersRow {
  node: string;
  pod: string;
  app: string;
  version: string;
  hue: number;
  born: number;
  running: number;
  has_run: boolean;
}

export interface StoredPod {
  app: string;
  hue: number;
  node: string;
  is_deleting: boolean;
}

export interface CopyRow {
  pods: Record<string, StoredPod> | null;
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
  failed_on?: Array<string>;
}

export interface MetricsRow {
  hides?: boolean;
  writable?: boolean;
  full?: boolean;
  servers?: number;
  voters?: number;
  members?: number;
  service?: string | null;
  desired?: number;
  ready?: number;
  success?: number | null;
  low?: number | null;
  answered?: number;
  failed?: number;
  latency?: number | null;
  last_failure?: number;
  act?: number;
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

export interface EndingWait {
  duration: number;
  text: string;
}

export interface Ending {
  outcome: "well" | "waiting" | "stuck";
  commands: Array<string>;
  requests: number;
  failed: number;
  slow: number;
  outage: number;
  served_meanwhile: number;
  waits: Array<EndingWait>;
  reasons: Array<string>;
  remedies: Array<string>;
  lesson: string;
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
  sender?: string;
  stop?: number;
  wait?: string;
  pod?: string;
  ending?: Ending;
}

export interface Tables {
  machines?: Record<string, MachineRow>;
  components?: Record<string, ComponentRow>;
  nodes?: Record<string, NodeRow>;
  pods?: Record<string, PodRow>;
  containers?: Record<string, ContainersRow>;
  copies?: Record<string, CopyRow>;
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
  component: string;
  fact: string;
  children: Array<ConsequenceNode>;
  groups: Array<[string, number, number, number]>;
  more: number;
}

export interface Explanation {
  kind: "because";
  of: string;
  subject: Subject;
  delay: string;
  title: string;
  message: string;
  tables: Array<EvidenceTable>;
  waits: Array<RunningTimer>;
  absent: Array<AbsentProcess>;
  links: Array<ChainLink>;
  deciding: Array<number>;
  missing: string | null;
  kept_from: number | null;
  command: number;
}

export interface Subject {
  name: string;
  term: string;
  state: string;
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
  component: string;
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
  component: string;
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
  wrong: boolean;
}

export interface Measurement {
  value: number | string | boolean;
  begun: number;
  at: number;
  message: string;
}

export interface NextCommand {
  position: number;
  line: string;
  is_typed: boolean;
  at: number;
}

export interface Verdict {
  passed: boolean;
  parts: Array<PartState>;
  measured: Record<string, Measurement>;
  begun: number | null;
  undecided: number;
  explained: boolean;
  next?: NextCommand;
  expects_stop?: boolean;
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
  judging?: boolean;
  over?: boolean;
  past?: boolean;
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
  judging?: boolean;
  over?: boolean;
  past?: boolean;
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
  speed?: number;
  paused?: boolean;
  searching?: boolean;
  approaching?: boolean;
  judging?: boolean;
  over?: boolean;
  past?: boolean;
  undone?: string;
  stopped?: string;
  kind: "frame";
  rows: Array<[string, string, Record<string, unknown> | null]>;
  at: number;
  number: number;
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
  subject: Subject;
  delay: string;
  title: string;
  message: string;
  tables: Array<EvidenceTable>;
  waits: Array<RunningTimer>;
  absent: Array<AbsentProcess>;
  links: Array<ChainLink>;
  deciding: Array<number>;
  missing: string | null;
  kept_from: number | null;
  command: number;
  definition?: string;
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
  level: "map" | "messages";
  of: string;
  at: number;
  view: SequenceView | AbsentView;
}

export interface ReadMessage {
  kind: "read";
  what: string;
  of: string;
  before: number;
  at: number;
  view: AbsentView | DocumentRecord | RevisionsRecord | TimersRecord;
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

export interface DoneMessage {
  kind: "done";
  id: string;
}

export interface ErrorMessage {
  kind: "error";
  message: string;
  id?: string;
}

export interface BeatMessage {
  kind: "beat";
}

export interface RecentRequestRow {
  at: number;
  client: string;
  user: string;
  verb: string;
  resource: string;
  name: string;
  code: number;
  reason: string;
  stage: string;
}

export interface ShownRequestRow {
  at: number;
  client: string;
  user: string;
  verb: string;
  resource: string;
  name: string;
  code: number;
  reason: string;
  stage: string;
  key: string;
  server: string;
  agent: string;
  namespace: string;
  credential: string;
  impersonates: boolean;
  message: string;
  revision: string;
  groups: Array<string>;
  built_in: boolean;
  changes: Array<[string, string]>;
  webhooks: Array<string>;
}

export interface AccessRow {
  user: string;
  needs: string;
  namespace: string;
  binding: [string, string] | null;
  role: [string, string] | null;
  rule: string;
  allows: boolean;
}

export interface PriorityLevelRow {
  place: number;
  server: string;
  seats: number | null;
  used: number;
  waiting: number;
  rejected: number;
  rejects: boolean;
  user: string;
}

export interface ApiServerTables {
  requests?: Record<string, RecentRequestRow>;
  request?: Record<string, ShownRequestRow>;
  access?: Record<string, AccessRow>;
  levels?: Record<string, PriorityLevelRow>;
}

export interface StoredPodsRow {
  pods: Array<[string, string]>;
  count: number;
}

export interface CacheRow {
  pods: Array<[string, string, "" | "outdated" | "deleted" | "missing"]>;
  count: number;
  is_connected: boolean;
}

export interface RunningPodsRow {
  containers: Array<[string, boolean]>;
}

export interface CacheTables {
  stored?: Record<string, StoredPodsRow>;
  caches?: Record<string, CacheRow>;
  running?: Record<string, RunningPodsRow>;
}

export interface StepRow {
  number: number;
  address: string;
  request: string;
  result: string;
  change: number;
}

export interface TolerationRow {
  seconds: number;
}

export interface LeaseRow {
  holder: string;
}

export interface VersionRow {
  version: string;
}

export interface ClusterTables {
  steps?: Record<string, StepRow>;
  tolerations?: Record<string, TolerationRow>;
  leases?: Record<string, LeaseRow>;
  versions?: Record<string, VersionRow>;
}

export interface LogEntryRow {
  index: number;
  term: number;
  change: number;
  verb: string;
}

export interface LogWriteRow {
  index: number;
  term: number;
  change: number;
  verb: string;
  kind: string;
  name: string;
  key: string;
}

export interface RevisionRow {
  kind: string;
  name: string;
  key: string;
  revision: number;
  verb: string;
  path: string;
  change: number;
  unread: boolean;
}

export interface SnapshotRow {
  name: string;
  objects: number;
  deleted: ObjectSummary | null;
  created: ObjectSummary | null;
}

export interface ObjectSummary {
  kind: string;
  name: string;
  key: string;
  count: number;
}

export interface MemberRow {
  answers?: boolean;
  role?: string;
  term?: number;
  leader?: string;
  size?: number;
  in_use?: number;
  vote?: string;
  votes?: Array<string>;
  reaches?: Array<string>;
  timeout?: number;
  due?: number | null;
  log?: Array<string>;
  replaced?: Array<string>;
  commit?: number;
  behind?: boolean;
}

export interface EtcdStatusRow {
  leader: string;
  connected: Array<string>;
  alarm?: boolean;
  quota?: number;
  elected?: number;
  gap?: number;
}

export interface EtcdTables {
  members?: Record<string, MemberRow>;
  status?: Record<string, EtcdStatusRow>;
  entries?: Record<string, LogEntryRow | LogWriteRow>;
  revisions?: Record<string, RevisionRow>;
  snapshots?: Record<string, SnapshotRow>;
}

export interface EtcdObject {
  kind: string;
  name: string;
  key: string;
}

export interface UnreachedService {
  service: string;
  pods: Array<string>;
  ready_count: number;
  unready_count: number;
}

export interface PathRow {
  origin: "typed" | "visitor" | "example";
  at: number;
  fault: "" | "no_dns" | "no_name" | "no_entry" | "no_rule" | "no_endpoint" | "policy" | "no_route" | "no_pod" | "refused" | "no_answer";
  status: number;
  seen_as: string;
  client: string;
  name: string;
  ingress: string;
  route: string;
  tried: Array<string>;
  node: string;
  service: string;
  ip: string;
  target_port: number;
  balancer: string | null;
  is_local: boolean;
  cluster_ip: string;
  port: number;
  node_port: number;
  is_entrance: boolean;
  rule: Array<[string, string, string, boolean]>;
  rule_size: number;
  is_stale: boolean;
  is_assumed: boolean;
  slice: string;
  ready: Array<[string, string, string, boolean]>;
  ready_count: number;
  unready_count: number;
  has_dns_pods: boolean;
  policies: Array<string>;
  is_egress: boolean;
  unreached: UnreachedService | null;
  services: Array<string>;
}

export interface NetworkTables {
  path?: Record<string, PathRow>;
  routes?: Record<string, RoutesRow>;
}

export interface RoutesRow {
  address: string;
  range: string;
  has_route: boolean;
  has_agent: boolean;
}

export interface ContainerRow {
  image: string;
  role: string;
  place: number;
  state: string;
  ready: boolean;
  restarts: number;
  reason: string;
  code: number | null;
  message: string;
  memory: ResourceBounds;
  cpu: ResourceBounds;
  runs: Array<ContainerRun>;
  has_image: boolean;
  pulls: Array<number>;
  failed_pulls: number;
  retry: number | null;
  probe_failure: string;
  probes: Array<ProbeHistory>;
}

export interface ResourceBounds {
  request: number;
  limit: number;
}

export interface ContainerRun {
  attempt: number;
  start: number | null;
  end: number | null;
  code: number | null;
  cause: string;
}

export interface ProbeHistory {
  kind: string;
  period: number;
  threshold: number;
  changes: Array<[number, number, boolean]>;
}

export interface ReportedContainerRow {
  image: string;
  role: string;
  place: number;
  state: string;
  ready: boolean;
  restarts: number;
  reason: string;
  code: number | null;
}

export interface SettingRow {
  place: number;
  via: "variable" | "file" | "subPath";
  name: string;
  kind: string;
  source: string;
  key: string;
  has: string | null;
  stored: string | null;
  stale: boolean;
  due: number | null;
}

export interface ShutdownRow {
  routed: number;
  unrouted: number | null;
  marked: number;
  begun: number | null;
  signalled: number | null;
  exited: number | null;
  grace: number;
  hook: boolean;
  evicted: boolean;
  failed: Array<number>;
  failures: number;
  request: number | null;
}

export interface NodeSubjectRow {
  machine: string;
  pod: string;
  silence: number;
  container?: string;
  topic?: "status" | "shutdown" | "pull" | "start" | "memory" | "probes" | "settings" | "restarts" | "cpu";
}

export interface PodVolume {
  name: string;
  type: string;
}

export interface OpenedPodRow {
  status: string;
  ready: number;
  total: number;
  restarts: number;
  ip: string;
  gone: boolean;
  accepted: boolean;
  mounted: boolean;
  sandbox: boolean;
  volumes: Array<PodVolume>;
}

export interface MachineMemoryRow {
  total: number;
  system: number;
  pod: number;
  others: number;
}

export interface ContainerUsageRow {
  memory: number;
  cpu: number;
  throttled: number;
  needs: number;
}

export interface UsageTable {
  machine?: MachineMemoryRow;
  container?: ContainerUsageRow;
}

export interface MemorySampleRow {
  at: number;
  memory: number;
}

export interface NodeTables {
  subject?: Record<string, NodeSubjectRow>;
  usage?: UsageTable;
  pod?: Record<string, OpenedPodRow>;
  containers?: Record<string, ContainerRow | ReportedContainerRow>;
  samples?: Record<string, MemorySampleRow>;
  settings?: Record<string, SettingRow>;
  shutdown?: Record<string, ShutdownRow>;
}

export interface PodRouting {
  routed: number;
  unrouted: number | null;
}

export interface ObjectRow {
  wants?: number;
  image?: string;
  paused?: boolean;
  ready?: number;
  limits?: [string, string] | null;
  stuck?: boolean;
  revision?: number;
  first?: number;
  claims?: Array<string>;
  succeeded?: number;
  failed?: number;
  limit?: number | null;
  outcome?: string;
  reason?: string;
  schedule?: string;
  last?: number | null;
  selector?: string;
  headless?: boolean;
  phase?: string;
  size?: string;
  amounts?: Array<[string, string, string]>;
  rule?: string;
  healthy?: number;
  allowed?: number;
  range?: [number, number | null];
  usage?: AutoscalerUsage | null;
  waits?: boolean;
  entries?: Array<[string, string]>;
  webhook?: string;
  checks?: string;
  service?: string;
  policy?: string;
  kind: string;
  namespace: string;
  name: string;
  owner: string;
  created: number | null;
  deleting: number | null;
  finalizers: Array<string>;
  targets?: Array<string>;
  disk?: ClaimDisk;
  was?: [number, number];
  refusal?: string;
  evictions?: RefusedEvictions;
}

export interface AutoscalerUsage {
  name: string;
  target: string;
  percent: string;
  amount: string;
}

export interface ClaimDisk {
  volume: string;
  node: string;
  state: "" | "local" | "attaching" | "attached" | "detaching" | "detached";
}

export interface RefusedEvictions {
  pod: string;
  at: number;
  count: number;
}

export interface ObjectsTables {
  objects?: Record<string, ObjectRow>;
  pods?: Record<string, StoredPodRow>;
  controllers?: Record<string, PlanRow>;
}

export interface StoredPodRow {
  owner: string;
  labels: string;
  status: string;
  finished: number | null;
  finalizers: Array<string>;
  uses: Array<string>;
  target: string;
  reads?: Array<PodSetting>;
}

export interface PodSetting {
  how: string;
  name: string;
  value: string;
  old: boolean;
}

export interface PlanRow {
  controller: string;
  key: string;
  at: number;
  steps: Array<[number, string, string]>;
}

export interface KindFields {
  wants?: number;
  image?: string;
  paused?: boolean;
  ready?: number;
  limits?: [string, string] | null;
  stuck?: boolean;
  revision?: number;
  first?: number;
  claims?: Array<string>;
  succeeded?: number;
  failed?: number;
  limit?: number | null;
  outcome?: string;
  reason?: string;
  schedule?: string;
  last?: number | null;
  selector?: string;
  headless?: boolean;
  phase?: string;
  size?: string;
  amounts?: Array<[string, string, string]>;
  rule?: string;
  healthy?: number;
  allowed?: number;
  range?: [number, number | null];
  usage?: AutoscalerUsage | null;
  waits?: boolean;
  entries?: Array<[string, string]>;
  webhook?: string;
  checks?: string;
  service?: string;
  policy?: string;
}

export interface RoleOption {
  move: string;
  label: string;
  target: string;
}

export interface RoleItem {
  title: string;
  lines: Array<string>;
  of: string;
  options: Array<RoleOption>;
}

export interface RoleTurn {
  ask: string;
  options: Array<RoleOption>;
  items: Array<RoleItem>;
  subject: string;
}

export interface RoleRow {
  title: string;
  program: string;
  machine: string;
  state: string;
  round: number;
  rounds: number;
  can_start: boolean;
  turn: RoleTurn | null;
}

export interface MoveRow {
  round: number;
  moved_at: number;
  expected: string;
  grade: string;
  request: string;
  reason: string;
  effect: string;
}

export interface RoleTables {
  role?: Record<string, RoleRow>;
  moves?: Record<string, MoveRow>;
}

export interface ResourcesRow {
  cpu: number;
  memory: number;
}

export interface CapacityRow {
  cpu: number;
  memory: number;
  taints: Array<string>;
  labels: Array<string>;
}

export interface NodeScore {
  total: number;
  parts: Array<[string, number]>;
}

export interface DecisionRow {
  at: number | null;
  node: string;
  unschedulable: boolean;
  nominated: string;
  rules?: Array<string>;
  is_spread?: boolean;
  tolerates?: Array<string>;
  refusals?: Record<string, [string, string]>;
  scores?: Record<string, NodeScore>;
}

export interface SchedulerTables {
  nodes?: Record<string, CapacityRow>;
  requests?: Record<string, ResourcesRow>;
  decisions?: Record<string, DecisionRow>;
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
  | DoneMessage
  | ErrorMessage
  | BeatMessage;

export type RequestBody =
  | { do: "hello"; since?: number | null; stream?: string | null; printed?: number | null }
  | { do: "seen"; number: number }
  | { do: "attend"; level: "closer" | "map" | "crowd" | "hidden" }
  | { do: "inject"; approach?: number | null; fault: string; machine?: string | null; process?: string | null; controller?: string | null }
  | { do: "heal"; approach?: number | null; fault: string; machine?: string | null; process?: string | null; controller?: string | null }
  | { do: "kubectl"; approach?: number | null; line: string; action?: string }
  | { do: "apply"; approach?: number | null; manifest: string }
  | { do: "interrupt"; approach?: number | null; line: string }
  | { do: "say"; approach?: number | null; line: string }
  | { do: "move"; approach?: number | null; line: string }
  | { do: "remove_worker"; approach?: number | null; machine: string }
  | { do: "send_visitors"; approach?: number | null; service: string }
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
  | { do: "component_view"; level: "map" | "messages"; of?: string; between?: Array<string>; kinds?: Array<string> }
  | { do: "read"; what: string; of: string; before?: number }
  | { do: "complete"; line: string }
  | { do: "fields"; text: string }
  | { do: "check"; text: string }
  | { do: "moment"; of?: string | null; scene?: string; focus?: string; system?: boolean; picture?: string | null }
  | { do: "predict"; number?: number | null; choice?: string | null; shape?: string | null }
  | { do: "looked"; of: string };

export type Request = RequestBody & { id?: string };
