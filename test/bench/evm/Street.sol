// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

/// Steps 1 to 7 of Dzobo, Malila, Sithole 2021, with the split and the tie order of docs/reference/protocol/market.md.
/// It is written to be cheap: a report takes one slot, sorting takes n log n, and trades are events. It handles no money.
contract Street {
    struct Report { uint64 interval; uint96 generated; uint96 consumed; }
    struct Side { address[] members; uint256[] amounts; uint256 count; uint256 sum; }

    event Trade(address from, address to, uint256 wh);
    event Stop(uint256 unmet, uint256 unsold);

    address private immutable dso = msg.sender;
    address[] private tieOrder;
    mapping(address => Report) private reports;

    /// Members are in ascending order of SHA-256(seed, the 20 bytes of their address in edso).
    constructor(bytes32 seed, address[] memory members, uint160[] memory ids) {
        uint256[] memory draws = new uint256[](members.length);
        for (uint256 i; i < members.length; ++i)
            draws[i] = (uint256(sha256(abi.encodePacked(seed, ids[i]))) >> 16 << 16) | i;
        sort(draws, 0, draws.length);
        for (uint256 i; i < members.length; ++i) {
            tieOrder.push(members[uint16(draws[i])]);
            reports[members[i]].interval = 1;
        }
    }

    /// Steps 1 to 3.
    function report(uint64 interval, uint96 generated, uint96 consumed) external {
        uint64 last = reports[msg.sender].interval;
        require(last != 0 && last < interval);
        reports[msg.sender] = Report(interval, generated, consumed);
    }

    /// Steps 4 to 7.
    function balance(uint64 interval) external {
        require(msg.sender == dso);
        uint256 n = tieOrder.length;
        Side memory sellers = Side(new address[](n), new uint256[](n), 0, 0);
        Side memory buyers = Side(new address[](n), new uint256[](n), 0, 0);
        for (uint256 i; i < n; ++i) {
            address member = tieOrder[(i + interval) % n];
            Report memory said = reports[member];
            if (said.interval != interval) continue;
            if (said.generated > said.consumed) add(sellers, member, said.generated - said.consumed);
            if (said.generated < said.consumed) add(buyers, member, said.consumed - said.generated);
        }
        uint256 traded = sellers.sum < buyers.sum ? sellers.sum : buyers.sum;
        split(sellers, traded);
        split(buyers, traded);
        pair(sellers, buyers);
        emit Stop(buyers.sum - traded, sellers.sum - traded);
    }

    function add(Side memory side, address member, uint256 wh) private pure {
        side.members[side.count] = member;
        side.amounts[side.count++] = wh;
        side.sum += wh;
    }

    /// Splits by largest remainder. A tie goes to the member that comes first.
    function split(Side memory side, uint256 total) private pure {
        if (total == side.sum) return;
        uint256[] memory ranks = new uint256[](side.count);
        uint256 left = total;
        for (uint256 i; i < side.count; ++i) {
            uint256 quota = total * side.amounts[i];
            left -= side.amounts[i] = quota / side.sum;
            ranks[i] = (side.sum - quota % side.sum) << 16 | i;
        }
        sort(ranks, 0, ranks.length);
        for (uint256 i; i < left; ++i) ++side.amounts[uint16(ranks[i])];
    }

    function pair(Side memory sellers, Side memory buyers) private {
        for ((uint256 s, uint256 b) = (0, 0); s < sellers.count && b < buyers.count; ) {
            uint256 wh = sellers.amounts[s] < buyers.amounts[b] ? sellers.amounts[s] : buyers.amounts[b];
            if (wh > 0) emit Trade(sellers.members[s], buyers.members[b], wh);
            if ((sellers.amounts[s] -= wh) == 0) ++s;
            if ((buyers.amounts[b] -= wh) == 0) ++b;
        }
    }

    /// Quicksort of distinct keys in [from, to).
    function sort(uint256[] memory keys, uint256 from, uint256 to) private pure {
        unchecked {
            if (to - from < 2) return;
            (uint256 pivot, uint256 low, uint256 high) = (keys[(from + to) / 2], from, to - 1);
            while (low < high) {
                while (keys[low] < pivot) ++low;
                while (keys[high] > pivot) --high;
                (keys[low], keys[high]) = (keys[high], keys[low]);
            }
            sort(keys, from, low);
            sort(keys, low + 1, to);
        }
    }
}
