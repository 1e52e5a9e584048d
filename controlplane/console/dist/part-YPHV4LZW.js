import{a}from"/console/part-LE7TRISU.js";import"/console/part-YHEOU3NW.js";import"/console/part-5R47EY64.js";import"/console/part-LSBSNTVY.js";import"/console/part-RB4S4MK4.js";export{a as Ceph};
