# rule: ssh reaches a machine only over its network; systemctl ends with code 3 for a service that does not run. A management controller answers also while its machine has no power.
# source: systemctl(1), "Exit status"; openssh sshconnect.c (ssh_connect_direct); ipmitool lib/ipmi_chassis.c (ipmi_chassis_print_power_status)
# shows: TerminalPrinted

cluster control_planes=1 workers=3 zones=1 seed=58 app=none
run 10s
fault kill_process machine=worker-1 process=kubelet
fault isolate machine=worker-2
fault power_off machine=worker-3
run 1s
shell "for node in worker-1 worker-2 worker-3; do ssh $node systemctl is-active kubelet; echo $?; done"
    inactive
    3
    ssh: connect to host worker-2 port 22: No route to host
    255
    ssh: connect to host worker-3 port 22: No route to host
    255
must inactive
must 3
must *connect to host worker-2 port 22: No route to host
must *connect to host worker-3 port 22: No route to host

ssh admin@worker-1 systemctl status containerd | grep -o "Active.*)"
    Active: active (running)
must *Active: active (running)

ssh worker-9 uptime
    ssh: Could not resolve hostname worker-9: Name or service not known
must *Could not resolve hostname worker-9*

shell "for node in worker-1 worker-2 worker-3; do ipmitool -I lanplus -H $node-bmc -U admin chassis power status; done"
    Chassis Power is on
    Chassis Power is on
    Chassis Power is off
must Chassis Power is on
must Chassis Power is off

ipmitool -H worker-3-bmc power on
    Set Chassis Power Control to Up/On failed: Insufficient privilege level
must *Insufficient privilege level
